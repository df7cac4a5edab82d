# Expected: pass
# Recomputes the balance from the inbox.
class Consumer(Node):
    def consume(self, message):
        db.put("inbox", message[0], message[1])
        with db.transaction() as tx:
            tx.get("accounts", 1, for_update=True)
            tx.update("accounts", 1, sum(tx.scan("inbox").values()))

# Expected: no-double-credit
# Credits first, and records afterwards.
class Consumer(Node):
    def consume(self, message):
        id, amount = message
        if db.get("inbox", id) is None:
            db.add("accounts", 1, amount)
            db.put("inbox", id, amount)

# Expected: all-credited
# Deduplicates by amount.
class Consumer(Node):
    def consume(self, message):
        amount = message[1]
        with db.transaction() as tx:
            if tx.insert("inbox", amount, amount, if_absent=True):
                tx.add("accounts", 1, amount)

# Expected: all-acknowledged
# A duplicate fails on the primary key, and is redelivered forever.
class Consumer(Node):
    def consume(self, message):
        id, amount = message
        with db.transaction() as tx:
            tx.insert("inbox", id, amount)
            tx.add("accounts", 1, amount)
