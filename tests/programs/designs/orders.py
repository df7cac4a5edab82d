"""Can a confirmed order be lost?"""

SAVE_FIRST = param(False)  # Fix: commit before responding

class Client(Node):
    confirmed = durable(set())

    def main(self):
        for attempt in range(3):
            try:
                api.place("order-1")
                self.confirmed.add("order-1")
                return
            except (Timeout, Failed):
                sleep(seconds(1))

class Api(Node):
    def place(self, order):
        if SAVE_FIRST:
            self.save(order)
        else:
            self.save(order, wait=False)  # A background task

    def save(self, order):
        db.put("orders", order, {"item": "book"})

client, api = Client(), Api()
db = Database(orders={})

@eventually
def no_lost_order():
    """Every confirmed order is saved"""
    return all(order in db.orders for order in client.confirmed)

@sometimes
def confirms():
    """An order is confirmed"""
    return len(client.confirmed) > 0
