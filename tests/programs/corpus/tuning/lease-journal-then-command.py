"""Can a controller that checks its lease before every command override its successor?"""

FIX = param(False)  # The switch rejects commands from an older epoch
LEASE = seconds(12)

class Arbiter(Node):
    epoch = durable(0)
    expires = durable(None)

    def acquire(self):
        if self.expires is not None and now() < self.expires:
            raise Failed("held")
        self.epoch, self.expires = self.epoch + 1, now() + LEASE
        return self.epoch

class Switch(Node):
    applied = durable([])

    def program(self, epoch):
        if FIX and self.applied and epoch < self.applied[-1]:
            raise Failed("old epoch")
        self.applied.append(epoch)

class Controller(Node):
    journal = durable([])

    def main(self):
        sleep(seconds(self.number))
        while len(self.journal) < 2:
            try:
                safe_until = now() + LEASE - seconds(4)
                epoch = arbiter.acquire()
                while len(self.journal) < 2 and now() < safe_until:
                    self.journal.append(epoch)
                    switch.program(epoch)
                    sleep(seconds(2))
            except (Timeout, Failed):
                sleep(seconds(5))

arbiter, switch, controllers = Arbiter(), Switch(), many(Controller, 2)
assume(clocks="synchronized")

@always
def successor_prevails():
    """The switch applies commands in epoch order"""
    return switch.applied == sorted(switch.applied)
