"""In an observed-remove set, is an element present right after it is added again?"""

FIX = param(False)  # Make tags unique across restarts

class Phone(Node):
    adds = durable(set())
    removed = durable(set())
    edits = durable(0)
    wants_milk = durable(False)
    counter = 0

    def main(self):
        while self.edits < 2:
            sleep(seconds(1 + 9 * self.edits))
            self.counter += 1
            self.adds.add(("milk", f"{self.name}:{unique() if FIX else self.counter}"))
            self.edits, self.wants_milk = self.edits + 1, True
            self.sync()

    @action
    def untick(self):
        self.removed.update(self.adds)
        self.wants_milk = False
        self.sync()

    def sync(self):
        try:
            adds, removed = cloud.merge(self.adds, self.removed)
            self.adds.update(adds)
            self.removed.update(removed)
        except Timeout:
            print("offline")

class Cloud(Node):
    adds = durable(set())
    removed = durable(set())

    def merge(self, adds, removed):
        self.adds.update(adds)
        self.removed.update(removed)
        return self.adds, self.removed

phone, cloud = Phone(), Cloud()

@always
def add_wins():
    """The list shows what the user last did"""
    return bool(phone.adds - phone.removed) == phone.wants_milk
