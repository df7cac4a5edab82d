# Expected: pass
# A conditional update.
class SoldOut(Failed):
    pass

class Server(Node):
    def buy(self, order, count):
        try:
            with db.transaction() as tx:
                if tx.insert("orders", order, count, if_absent=True):
                    if not tx.add("stock", "book", -count, minimum=0):
                        raise SoldOut()
        except SoldOut:
            return False
        return True

# Expected: responses-are-true
# Does not recognise a retry.
class Server(Node):
    def buy(self, order, count):
        with db.transaction() as tx:
            left = tx.get("stock", "book", for_update=True)
            if left < count:
                return False
            tx.update("stock", "book", left - count)
            tx.insert("orders", order, count)
        return True

# Expected: stock-is-conserved
# Uses no transaction.
class Server(Node):
    def buy(self, order, count):
        if db.get("orders", order) is not None:
            return True
        if not db.add("stock", "book", -count, minimum=0):
            return False
        db.put("orders", order, count)
        return True

# Expected: stock-is-conserved
# Refuses only when no book at all is left.
class Server(Node):
    def buy(self, order, count):
        with db.transaction() as tx:
            left = tx.get("stock", "book", for_update=True)
            if tx.get("orders", order) is not None:
                return True
            if left == 0:
                return False
            tx.update("stock", "book", left - count)
            tx.insert("orders", order, count)
        return True
