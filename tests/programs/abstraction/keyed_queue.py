"""Messages with one key take turns in a queue that no property reads."""
class Producer(Node):
    def main(self):
        queue.publish(1, key="order")
        queue.publish(2, key="order")

class Worker(Node):
    seen = durable([])

    def consume(self, message):
        if message not in self.seen:
            self.seen.append(message)

producer = Producer()
workers = many(Worker, 2)
queue = Queue(to=workers)
assume(reliable=[producer])

@always
def in_order():
    seen = [message for worker in workers for message in worker.seen]
    return 1 in seen or 2 not in seen
