"""Does every controller get an epoch of its own from a replicated Redis counter?"""

FIX = param(False)  # Claim the epoch at the resource, which accepts each one once

class Device(Node):
    epoch = durable(0)

    def claim(self, epoch):
        if epoch <= self.epoch:
            raise Failed("epoch already used")
        self.epoch = epoch

class Controller(Node):
    epoch = None

    def main(self):
        sleep(seconds(4 * self.number - 3))
        while self.epoch is None:
            try:
                epoch = redis.incr("epoch")
                if FIX:
                    device.claim(epoch)
                self.epoch = epoch
            except (Timeout, Failed):
                sleep(seconds(2))

controllers, device = many(Controller, 2), Device()
redis = Redis(persist=True, appendfsync="always")
replica = Redis(persist=True, appendfsync="always", replica_of=redis)

@always
def distinct_epochs():
    """No two controllers have the same epoch"""
    epochs = [c.epoch for c in controllers if c.epoch is not None]
    return len(epochs) == len(set(epochs))

@eventually
def all_numbered():
    """Every controller gets an epoch"""
    return all(c.epoch is not None for c in controllers)
