"""How do you close unpaid orders without closing a paid one?"""

TRIGGER = param("scan", "delayed-message", "sorted-set")
CONDITIONAL = param(False)  # Change an order only WHERE state = 'unpaid'
PAYS = param(True)  # Whether the customer pays at all
PAYS_AFTER = param(seconds(10))  # When the payment's callback arrives
DEADLINE = seconds(30)  # Stands for the usual 30 minutes
POLL = seconds(16)
ORDER = 1
GUARD = {"state": "unpaid"} if CONDITIONAL else None


class Shop(Node):
    payment = durable(None)  # What the customer has been told

    def main(self):
        try:
            self.place_order()
        except (Failed, Timeout):
            return
        if PAYS and not self.payment:
            sleep(PAYS_AFTER)
            self.on_payment()

    def place_order(self):
        due = now() + DEADLINE
        if not db.insert("orders", ORDER, {"state": "unpaid", "due": due}, if_absent=True):
            return
        if TRIGGER == "delayed-message":
            queue.publish(ORDER, delay=DEADLINE)
        if TRIGGER == "sorted-set":
            redis.zadd("due", {ORDER: due})

    def on_payment(self):
        while not self.payment:
            try:
                db.update("orders", ORDER, {"state": "paid"}, where=GUARD)
                if db.get("orders", ORDER)["state"] == "paid":
                    self.payment = "confirmed"
                else:
                    self.payment = "refunded"
            except (Failed, Timeout):
                sleep(seconds(5))  # The payment provider repeats its callback


class Closer(Node):
    closing = None

    def main(self):
        while TRIGGER != "delayed-message":
            sleep(POLL)
            try:
                self.poll()
            except (Failed, Timeout):
                self.closing = None

    def poll(self):
        if TRIGGER == "scan":
            for order in db.scan("orders", where={"state": "unpaid", "due <=": now()}):
                self.close(order)
        else:
            for order in redis.zrangebyscore("due", "-inf", now()):
                self.consume(order)
                redis.zrem("due", order)  # Only now, so that a crash repeats it

    def consume(self, order):
        if db.get("orders", order)["state"] == "unpaid":
            self.close(order)

    def close(self, order):
        self.closing = order
        sleep(seconds(1))  # Other orders of the batch come first
        db.update("orders", order, {"state": "closed"}, where=GUARD)
        self.closing = None


shop, closer = Shop(), Closer()
db = Database(engine="mysql", indexes=["orders(state, due)"], orders={})
queue = Queue(to=closer) if TRIGGER == "delayed-message" else None
redis = Redis() if TRIGGER == "sorted-set" else None


def state():
    return db.orders[ORDER]["state"] if ORDER in db.orders else None


@always
def paid_stays_paid():
    """An order whose payment was confirmed is never closed"""
    return not (shop.payment == "confirmed" and state() == "closed")


@eventually
def settled():
    """The order is paid or closed"""
    return state() != "unpaid"
