"""Can an order be committed and its event never published?"""

OUTBOX = param(False)  # Fix: a transactional outbox, not a dual write

class Client(Node):
    def main(self):
        api.place("order-1")

class Api(Node):
    def place(self, order):
        with db.transaction() as tx:
            tx.insert("orders", order, {"item": "book"})
            if OUTBOX:
                tx.insert("outbox", order, {"event": "placed"})
        if not OUTBOX:
            queue.publish(order)

    def main(self):
        while OUTBOX:  # The relay publishes at least once
            sleep(seconds(2))
            try:
                for order in db.scan("outbox"):
                    queue.publish(order)
                    db.delete("outbox", order)
            except (Timeout, Failed):
                pass

class Shipping(Node):
    shipped = durable(set())

    def consume(self, order):
        self.shipped.add(order)

client, api, shipping = Client(), Api(), Shipping()
db = Database(orders={}, outbox={})
queue = Queue(to=shipping)

@eventually
def no_lost_event():
    """Every order's event is delivered"""
    return set(db.orders).issubset(shipping.shipped)

@sometimes
def ships():
    """The order is shipped"""
    return "order-1" in shipping.shipped
