"""A producer sends a notification. Unless it retries, one dropped request loses the notification."""

FIX = param(True)


class Consumer(Node):
    is_notified = durable(False)

    def notify(self):
        self.is_notified = True


class Producer(Node):
    def main(self):
        while True:
            try:
                consumer.notify()
                return
            except Timeout:
                if not FIX:
                    return


consumer = Consumer()
producer = Producer()
assume(faults=1)


@eventually
def delivered():
    """The notification is delivered"""
    return consumer.is_notified
