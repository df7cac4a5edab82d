"""Can two transactions both sell the last item?"""

FOR_UPDATE = param(False)  # Fix: lock the row with SELECT FOR UPDATE
STOCK = param(1, range(1, 4))  # There is one more buyer than items

class Buyer(Node):
    def main(self):
        sleep(ms(100 * self.number))
        # Under read committed, a plain read takes no lock.
        with db.transaction() as tx:
            left = tx.get("stock", "book", for_update=FOR_UPDATE)
            if left > 0:
                tx.put("stock", "book", left - 1)
                tx.insert("orders", self.name, {"item": "book"})

buyers = many(Buyer, STOCK + 1)
db = Database(stock={"book": STOCK}, orders={})

@always
def not_oversold():
    """There are no more orders than items"""
    return len(db.orders) <= STOCK

@sometimes
def sold_out():
    """Every item is sold"""
    return db.stock["book"] == 0
