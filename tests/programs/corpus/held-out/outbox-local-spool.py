"""Does a spool on local disk keep audit events safe while the broker is unreachable?"""

FIX = param(False)  # Remove an event from the spool after it is published

class Client(Node):
    accepted = set()

    def main(self):
        while len(self.accepted) == 0:
            try:
                api.record("login-1", timeout=seconds(3))
                self.accepted.add("login-1")
            except Timeout:
                sleep(seconds(1))

class Api(Node):
    spool = durable([])

    def main(self):
        while True:
            wait_until(lambda: len(self.spool) > 0)
            sleep(seconds(10))
            event = self.spool[0] if FIX else self.spool.pop(0)
            while not self.offer(event):
                sleep(seconds(2))
            if FIX:
                self.spool.pop(0)

    def record(self, event):
        if not self.offer(event):
            self.spool.append(event)

    def offer(self, event):
        try:
            queue.publish(event)
            return True
        except Timeout:
            return False

class Archive(Node):
    events = durable(set())

    def consume(self, message):
        self.events.add(message)

client, api, archive = Client(), Api(), Archive()
queue = Queue(to=archive)
assume(reliable=[client])

@eventually
def archived():
    """Every accepted event is archived"""
    return client.accepted.issubset(archive.events)

@sometimes
def accepts():
    """An event is accepted"""
    return len(client.accepted) > 0
