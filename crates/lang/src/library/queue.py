class Queue(Node):
    messages = durable({})
    to = None
    redeliver = seconds(5)
    _published = durable(0)
    _headers = durable({})  # By number, for a message that has any: its key, its delay and its failed deliveries
    dead_letters = durable([])
    max_retries = None
    dead_letter_queue = None

    def main(self):
        for number in self.messages:
            self._deliver(number, wait=False)

    def publish(self, message, key=None, delay=None):
        if delay is not None:
            delay = max(delay, ms(0))
        self._published += 1
        self.messages[self._published] = message
        if key is not None or delay or self.max_retries is not None:
            self._headers[self._published] = [key, delay, 0]
        self._deliver(self._published, wait=False)

    def _deliver(self, number):
        headers = self._headers.get(number)
        if headers:
            self._wait_for_turn(number, headers[0], headers[1])
        consumers = [self.to] if isinstance(self.to, Node) else self.to
        turn = number - 1
        while self.max_retries is None or headers[2] <= self.max_retries:
            turn = (turn + any_consumer(len(consumers))) % len(consumers)
            try:
                consumers[turn].consume(self.messages[number], timeout=self.redeliver)
                return self._remove(number)
            except Failed:
                if self._may_retry(headers):
                    sleep(self.redeliver)
            except Timeout:
                self._may_retry(headers)
            turn += 1
        self._give_up(number)

    def _wait_for_turn(self, number, key, delay):
        if delay:
            sleep(delay)
        if key is not None:
            wait_until(lambda: next((other for other, its in self._headers.items() if its[0] == key), None) == number)

    # Without a limit nothing is counted, so that endless retries revisit a state.
    def _may_retry(self, headers):
        if self.max_retries is None:
            return True
        headers[2] += 1
        return headers[2] <= self.max_retries

    def _give_up(self, number):
        while self.dead_letter_queue:
            try:
                self.dead_letter_queue.publish(self.messages[number], timeout=self.redeliver)
                break
            except Timeout:
                pass
        self.dead_letters.append(self._remove(number))

    def _remove(self, number):
        self._headers.pop(number, None)
        return self.messages.pop(number)
