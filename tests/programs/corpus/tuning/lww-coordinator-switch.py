"""Does a user's later edit win when coordinators assign the timestamps?"""

FIX = param(False)  # The client passes on the last timestamp that it saw

class Store(Node):
    stamp = durable(None)
    revision = durable(0)

    def merge(self, stamp, revision):
        if self.stamp is None or stamp > self.stamp:
            self.stamp, self.revision = stamp, revision

class Coordinator(Node):
    last = durable(None)

    def ping(self):
        return True

    def save(self, revision, seen):
        stamp = now()
        for floor in [self.last, seen]:
            if floor is not None:
                stamp = max(stamp, floor + ms(1))
        self.last = stamp
        store.merge(stamp, revision)
        return stamp

class Client(Node):
    saved = 0
    seen = None

    def healthy_coordinator(self):
        for coordinator in coordinators:
            try:
                coordinator.ping()
                return coordinator
            except Timeout:
                pass
        raise Failed("no coordinator")

    def main(self):
        for revision in [1, 2, 3]:
            sleep(seconds(4))
            try:
                self.seen = self.healthy_coordinator().save(revision, self.seen if FIX else None)
                self.saved = revision
            except (Timeout, Failed):
                return

client, coordinators, store = Client(), many(Coordinator, 2), Store()
assume(reliable=[client])

@always
def latest_edit_wins():
    """The store has the last saved edit or a later one"""
    return store.revision >= client.saved
