# Expected: pass
# Locks the row, and then decides.
class Closer(Node):
    def consume(self, order):
        with db.transaction() as tx:
            if tx.get("orders", order, for_update=True) == "unpaid":
                tx.update("orders", order, "closed")

# Expected: paid-stays-paid
# A transaction without a lock.
class Closer(Node):
    def consume(self, order):
        with db.transaction() as tx:
            if tx.get("orders", order) == "unpaid":
                tx.update("orders", order, "closed")

# Expected: all-settled
# Acknowledges before it closes.
class Closer(Node):
    def consume(self, order):
        db.update("orders", order, "closed", where="unpaid", wait=False)

# Expected: only-late-ones-close
# Closes everything at the start.
class Closer(Node):
    def main(self):
        db.update_where("orders", "unpaid", "closed")

    def consume(self, order):
        db.update("orders", order, "closed", where="unpaid")

# Expected: all-settled
# Acknowledges a redelivery while the first attempt runs, which a broken connection then loses.
class Closer(Node):
    running = set()

    def consume(self, order):
        if order in self.running:
            return
        self.running.add(order)
        try:
            db.update("orders", order, "closed", where="unpaid")
        finally:
            self.running.discard(order)
