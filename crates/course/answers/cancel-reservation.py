# Expected: pass
# Counts the stock down, and keeps a set of cancelled orders.
class Inventory(Node):
    stock = durable(0)
    held = durable({})
    cancelled = durable(set())

    def reserve(self, order, count):
        if order in self.held:
            return True
        if order in self.cancelled or count > self.stock:
            return False
        self.stock -= count
        self.held[order] = count
        return True

    def cancel(self, order):
        self.cancelled.add(order)
        self.stock += self.held.pop(order, 0)

    def available(self):
        return self.stock

# Expected: stock-is-right
# Ignores the cancellation of an unknown order.
class Inventory(Node):
    stock = durable(0)
    held = durable({})  # 0 for a cancelled order

    def reserve(self, order, count):
        if order not in self.held:
            self.held[order] = count if count <= self.available() else 0
        return self.held[order] > 0

    def cancel(self, order):
        if order in self.held:
            self.held[order] = 0

    def available(self):
        return self.stock - sum(self.held.values())

# Expected: stock-is-right
# Keeps the reservations in memory.
class Inventory(Node):
    stock = durable(0)
    held = {}  # 0 for a cancelled order

    def reserve(self, order, count):
        if order not in self.held:
            self.held[order] = count if count <= self.available() else 0
        return self.held[order] > 0

    def cancel(self, order):
        self.held[order] = 0

    def available(self):
        return self.stock - sum(self.held.values())

# Expected: stock-is-right
# Holds more than is available.
class Inventory(Node):
    stock = durable(0)
    held = durable({})
    def reserve(self, order, count):
        if order not in self.held:
            self.held[order] = count if self.available() > 0 else 0
        return self.held[order] > 0
    def cancel(self, order):
        self.held[order] = 0
    def available(self):
        return self.stock - sum(self.held.values())

# Expected: stock-is-right
# Remembers only the last cancel.
class Inventory(Node):
    stock = durable(0)
    held = durable({})
    last_cancelled = durable(None)

    def reserve(self, order, count):
        if order == self.last_cancelled:
            return False
        if order not in self.held and count <= self.available():
            self.held[order] = count
        return order in self.held

    def cancel(self, order):
        self.last_cancelled = order
        self.held.pop(order, None)

    def available(self):
        return self.stock - sum(self.held.values())

# Expected: stock-is-right
# Deletes a tombstone once used.
class Inventory(Node):
    stock = durable(0)
    held = durable({})
    cancelled = durable(set())

    def reserve(self, order, count):
        if order in self.cancelled:
            self.cancelled.remove(order)
            return False
        if order not in self.held and count <= self.available():
            self.held[order] = count
        return order in self.held

    def cancel(self, order):
        self.cancelled.add(order)
        self.held.pop(order, None)

    def available(self):
        return self.stock - sum(self.held.values())
