"""Is a payment refunded by mistake when the handler reads "no row updated" as "no such order"?"""

FIX = param(False)  # Connect with CLIENT_FOUND_ROWS


class Api(Node):
    def main(self):
        # The provider's notification arrives twice.
        for order in [1, 1]:
            if not db.update("orders", order, {"state": "paid"}):
                db.put("refunds", order, "unknown order")


api = Api()
db = Database(engine="mysql", found_rows=True if FIX else None, orders={1: {"state": "new"}}, refunds={})
assume(faults=0)


@always
def no_wrong_refund():
    return 1 not in db.refunds
