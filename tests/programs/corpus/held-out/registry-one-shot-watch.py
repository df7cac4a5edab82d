"""Does a load balancer with one-shot watches end up with the registry's endpoints?"""

FIX = param(False)  # Set the watch from the revision that was read

class Registry(Node):
    endpoints = durable([])
    watched = durable(False)
    notifying = durable(False)

    def main(self):
        self.deliver(wait=False)
        while len(self.endpoints) < 2:
            sleep(seconds(2))
            self.endpoints.append(f"10.0.0.{len(self.endpoints) + 1}")
            if self.watched:
                self.watched, self.notifying = False, True

    def deliver(self):
        while True:
            wait_until(lambda: self.notifying)
            revision = len(self.endpoints)
            try:
                balancer.changed()
                self.notifying = revision != len(self.endpoints)
            except Timeout:
                sleep(seconds(1))

    def read(self):
        return self.endpoints

    def watch(self, revision):
        self.watched = True
        return FIX and revision != len(self.endpoints)

class Balancer(Node):
    endpoints = []
    dirty = True

    def changed(self):
        self.dirty = True

    def main(self):
        while True:
            wait_until(lambda: self.dirty)
            self.dirty = False
            try:
                self.endpoints = registry.read()
                if registry.watch(len(self.endpoints), timeout=seconds(5)):
                    self.dirty = True
            except Timeout:
                self.dirty = True

registry, balancer = Registry(), Balancer()

@eventually
def up_to_date():
    """The load balancer knows every endpoint in the end"""
    return balancer.endpoints == registry.endpoints
