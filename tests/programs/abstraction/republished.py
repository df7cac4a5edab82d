"""Is a message stored once, if its producer publishes it again at every restart?"""

class Producer(Node):
    def main(self):
        queue.publish("order")

class Consumer(Node):
    orders = durable(set())

    def consume(self, message):
        self.orders.add(message)

producer, consumer = Producer(), Consumer()
queue = Queue(to=consumer)

@always
def stored_once():
    return len(consumer.orders) <= 1
