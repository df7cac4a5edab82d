"""In a choreographed saga, is the stock of a cancelled order always released?"""

FIX = param(False)  # Remember a cancellation that has no reservation yet

class Orders(Node):
    state = durable("placed")
    outbox = durable(["placed"])

    def main(self):
        while True:
            wait_until(lambda: len(self.outbox) > 0)
            try:
                events.publish(("o1", self.outbox[0]))
                self.outbox.pop(0)
            except Timeout:
                pass
            sleep(seconds(1))

    @action
    def cancel(self):
        if self.state == "placed":
            self.state = "cancelled"
            self.outbox.append("cancelled")

class Stock(Node):
    reservations = durable({})

    def consume(self, message):
        order, event = message
        if event == "placed":
            self.reservations.setdefault(order, "held")
        elif FIX or order in self.reservations:
            self.reservations[order] = "released"

orders, stock = Orders(), Stock()
events = Queue(to=stock)

@eventually
def stock_follows_order():
    """Stock is held exactly for the orders that are not cancelled"""
    return (stock.reservations.get("o1") == "held") == (orders.state == "placed")
