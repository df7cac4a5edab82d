"""Can at-least-once delivery credit a deposit twice?"""

INBOX = param(False)  # Fix: record message IDs in the same transaction

class Producer(Node):
    sent = durable(False)

    def main(self):
        if not self.sent:
            self.sent = True
            queue.publish({"id": "deposit-1", "amount": 30})

class Consumer(Node):
    # Returning acknowledges the message. Otherwise it is redelivered.
    def consume(self, message):
        key = message["id"]
        with db.transaction() as tx:
            if INBOX and not tx.insert("inbox", key, 1, if_absent=True):
                return
            tx.add("balances", "alice", message["amount"])

producer, consumers = Producer(), many(Consumer, 2)
queue = Queue(to=consumers, redeliver=seconds(5))
db = Database(balances={"alice": 0}, inbox={})

@always
def credited_once():
    """The deposit is credited at most once"""
    return db.balances["alice"] <= 30

@sometimes
def credited():
    """The deposit is credited"""
    return db.balances["alice"] == 30
