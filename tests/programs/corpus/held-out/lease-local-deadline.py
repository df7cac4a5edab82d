"""Does a scheduler step down before its lease can go to the standby?"""

FIX = param(False)  # Count the lease from when the request was sent
LEASE = seconds(10)
MARGIN = seconds(1)

class Leases(Node):
    holder = durable(None)
    expires = durable(None)

    def acquire(self):
        if self.holder not in (None, sender()) and now() < self.expires:
            return False
        self.holder, self.expires = sender(), now() + LEASE
        return True

class Scheduler(Node):
    deadline = None

    def main(self):
        sleep(ms(500) * self.number)
        while now() < seconds(40):
            asked = now()
            try:
                if leases.acquire(timeout=seconds(4)):
                    self.deadline = (asked if FIX else now()) + LEASE - MARGIN
                    self.step_down_at(self.deadline, wait=False)
            except Timeout:
                pass
            sleep(seconds(2))

    def step_down_at(self, deadline):
        sleep(deadline - now())
        if self.deadline == deadline:
            self.deadline = None

leases, schedulers = Leases(), many(Scheduler, 2)
assume(reliable=[schedulers], clocks="synchronized")

@always
def one_active():
    """At most one scheduler is active"""
    return len([s for s in schedulers if s.deadline is not None]) <= 1
