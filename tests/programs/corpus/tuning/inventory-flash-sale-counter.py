"""Can a flash sale oversell if it deducts stock atomically in a replicated Redis?"""

FIX = param(False)  # Also deduct in the database, in the order's transaction
STOCK = 1

class Buyer(Node):
    def main(self):
        sleep(seconds(self.number))
        try:
            if primary.incr("sold") <= STOCK:
                self.order()
        except (Timeout, Failed):
            pass

    def order(self):
        with db.transaction() as tx:
            if FIX and not tx.add("stock", "console", -1, minimum=0):
                return
            tx.insert("orders", self.name, {"item": "console"})

buyers = many(Buyer, 3)
primary = Redis(persist=True, appendfsync="always")
replica = Redis(persist=True, appendfsync="always", replica_of=primary)
db = Database(stock={"console": STOCK}, orders={})
assume(reliable=[buyers])

@always
def no_overselling():
    """There are no more orders than units"""
    return len(db.orders) <= STOCK

@sometimes
def sells_out():
    """The stock sells out"""
    return len(db.orders) == STOCK
