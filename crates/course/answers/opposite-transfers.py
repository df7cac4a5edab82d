# Expected: pass
# Locks the higher key first, and then updates.
class Server(Node):
    def transfer(self, id, payer, payee, amount):
        with db.transaction() as tx:
            tx.get("accounts", max(payer, payee), for_update=True)
            if tx.get("transfers", id) is None:
                tx.add("accounts", payer, -amount)
                tx.add("accounts", payee, amount)
                tx.insert("transfers", id, amount)

# Expected: balances-are-right
# Avoids the deadlock by using no transaction.
class Server(Node):
    def transfer(self, id, payer, payee, amount):
        for tx in [db]:
            if tx.insert("transfers", id, amount, if_absent=True):
                for account, change in sorted([(payer, -amount), (payee, amount)]):
                    tx.add("accounts", account, change)

# Expected: balances-are-right
# Repeats a retried transfer.
class Server(Node):
    def transfer(self, id, payer, payee, amount):
        with db.transaction() as tx:
            if tx.put("transfers", id, amount) is None:
                for account, change in sorted([(payer, -amount), (payee, amount)]):
                    tx.add("accounts", account, change)

# Expected: no-deadlock
# Takes turns by sleeping.
class Server(Node):
    def transfer(self, id, payer, payee, amount):
        if payer > payee:
            sleep(ms(100))
        with db.transaction() as tx:
            if tx.insert("transfers", id, amount, if_absent=True):
                tx.add("accounts", payer, -amount)
                tx.add("accounts", payee, amount)
