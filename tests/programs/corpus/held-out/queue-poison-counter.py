"""Does the guard against poison messages quarantine only messages that are malformed?"""

FIX = param(False)  # Count parse errors, instead of starts

class Uploader(Node):
    def main(self):
        while True:
            try:
                return queue.publish("640")
            except Timeout:
                sleep(seconds(1))

class Worker(Node):
    strikes = durable({})
    quarantine = durable(set())
    resized = durable(set())
    active = set()

    def consume(self, message):
        if message in self.active:
            raise Failed("in progress")
        if message in self.resized:
            return
        if self.strikes.get(message, 0) >= 2:
            self.quarantine.add(message)
            return
        if not FIX or not message.isdigit():
            self.strikes[message] = self.strikes.get(message, 0) + 1
        if not message.isdigit():
            raise Failed("malformed width")
        self.active.add(message)
        sleep(seconds(2))
        self.resized.add(message)
        self.active.discard(message)

uploader, worker = Uploader(), Worker()
queue = Queue(to=worker)
assume(reliable=[uploader])

@always
def only_poison():
    """No valid message is quarantined"""
    return not any(message.isdigit() for message in worker.quarantine)

@eventually
def resizes():
    """The image is resized"""
    return len(worker.resized) == 1
