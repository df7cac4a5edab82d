"""Can a retried payment charge the card twice?"""

SEND_KEY = param(False)  # Fix: send the bank an idempotency key

class Client(Node):
    def main(self):
        while True:  # Only a response tells it the outcome
            try:
                api.pay("order-1", 30, timeout=seconds(5))
                return
            except (Timeout, Failed):
                sleep(seconds(1))

class Api(Node):
    def pay(self, order, amount):
        if db.get("payments", order):
            return
        bank.charge(order if SEND_KEY else unique(), amount)
        with db.transaction() as tx:
            tx.insert("payments", order, {"amount": amount})
            tx.insert("outbox", order, {"event": "paid"})

class Bank(Node):
    charges = durable({})

    def charge(self, key, amount):
        self.charges.setdefault(key, amount)

client, api, bank = Client(), Api(), Bank()
db = Database(payments={}, outbox={})

@always
def charged_once():
    """The card is charged at most once"""
    return len(bank.charges) <= 1

@eventually
def booked():
    """Every charge is recorded in the database"""
    return not bank.charges or "order-1" in db.payments
