# Expected: pass
# Derives each response from a log of requests.
class Account(Node):
    balance = durable(0)
    log = durable([])

    def withdraw(self, request, amount):
        if (request, amount) not in self.log:
            self.log.append((request, amount))
        left = self.balance
        for logged, debit in self.log:
            if debit <= left:
                left -= debit
                response = left
            else:
                response = None
            if logged == request:
                return response

# Expected: debited-once
# Keeps the responses in memory.
class Account(Node):
    balance = durable(0)
    responses = {}

    def withdraw(self, request, amount):
        if request not in self.responses:
            is_covered = amount <= self.balance
            if is_covered:
                self.balance -= amount
            self.responses[request] = self.balance if is_covered else None
        return self.responses[request]

# Expected: debited-once
# Remembers only the last request.
class Account(Node):
    balance = durable(0)
    responses = durable({})

    def withdraw(self, request, amount):
        if request not in self.responses:
            self.responses = {}
            is_covered = amount <= self.balance
            if is_covered:
                self.balance -= amount
            self.responses[request] = self.balance if is_covered else None
        return self.responses[request]

# Expected: debited-once
# Answers a repeat with the current balance.
class Account(Node):
    balance = durable(0)
    seen = durable(set())

    def withdraw(self, request, amount):
        if request not in self.seen:
            if amount > self.balance:
                return None
            self.balance -= amount
            self.seen.add(request)
        return self.balance
