class Queue(Node):
    messages = durable({})
    to = None
    redeliver = seconds(5)
    _published = durable(0)

    def main(self):
        for number in self.messages:
            self._deliver(number, wait=False)

    def publish(self, message):
        self._published += 1
        self.messages[self._published] = message
        self._deliver(self._published, wait=False)

    def _deliver(self, number):
        consumers = [self.to] if isinstance(self.to, Node) else self.to
        turn = number - 1
        while number in self.messages:
            turn %= len(consumers)
            try:
                consumers[turn].consume(self.messages[number], timeout=self.redeliver)
                del self.messages[number]
            except Failed:
                sleep(self.redeliver)
            except Timeout:
                pass
            turn += 1
