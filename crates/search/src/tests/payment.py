"""A client retries a payment. Unless the bank deduplicates, a dropped response or a duplicated request charges twice."""

FIX = param(True)


class Bank(Node):
    charges = durable([])

    def charge(self, key):
        if FIX and key in self.charges:
            return
        self.charges.append(key)


class Client(Node):
    def main(self):
        for attempt in range(2):
            try:
                bank.charge("order")
                return
            except Timeout:
                pass


bank = Bank()
client = Client()
assume(faults=1, reliable=[client])


@always
def charged_once():
    """The order is charged at most once"""
    return len(bank.charges) <= 1
