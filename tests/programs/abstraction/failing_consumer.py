"""A consumer fails once after each start, and the queue retries once."""
class Producer(Node):
    def main(self):
        queue.publish("job", wait=False)

class Worker(Node):
    is_warm = False
    done = durable(set())

    def consume(self, message):
        if not self.is_warm:
            self.is_warm = True
            raise Failed("cold")
        self.done.add(message)

producer = Producer()
worker = Worker()
queue = Queue(to=worker, max_retries=1)
assume(reliable=[producer])

@always
def one_copy():
    copies = len(queue.messages) + len(queue.dead_letters)
    return copies <= 1 and (not worker.is_warm or copies + len(worker.done) > 0)
