"""After three attempts with one key, may the checkout tell the customer that the card was not charged?"""

FIX = param(False)  # Show the payment as pending when the attempts run out

class Checkout(Node):
    shown = durable(None)

    def main(self):
        sleep(ms(100))
        if self.shown is None:
            self.shown = self.pay("order-9", 80)

    def pay(self, order, amount):
        for attempt in range(3):
            try:
                return "paid" if acquirer.capture(order, amount) else "not charged"
            except Timeout:
                sleep(ms(500) * (attempt + 1))
        return "pending" if FIX else "not charged"

class Acquirer(Node):
    limit = 100
    captures = durable({})

    def capture(self, order, amount):
        if amount <= self.limit:
            self.captures[order] = amount
        return order in self.captures

checkout, acquirer = Checkout(), Acquirer()

@always
def truthful():
    """A customer who is told that the card was not charged is not charged"""
    return checkout.shown != "not charged" or len(acquirer.captures) == 0

@eventually
def responds():
    """The customer sees a result"""
    return checkout.shown is not None
