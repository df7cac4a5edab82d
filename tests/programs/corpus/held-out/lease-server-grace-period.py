"""Can a lease server keep its table in memory if it waits out old leases after a restart?"""

FIX = param(False)  # Time the grace period with the monotonic clock
LEASE = seconds(30)

class Server(Node):
    booted_before = durable(False)
    serving = False
    holder = None

    def main(self):
        if self.booted_before:
            if FIX:
                sleep(LEASE)
            else:
                ready_at = now() + LEASE
                while now() < ready_at:
                    sleep(seconds(1))
        self.booted_before = True
        self.serving = True

    def acquire(self):
        if not self.serving or self.holder is not None:
            return False
        self.holder = sender()
        self.expire(wait=False)
        return True

    def expire(self):
        sleep(LEASE)
        self.holder = None

class Compactor(Node):
    working = False

    def main(self):
        sleep(seconds(28 + 2 * self.number))
        for attempt in range(15):
            try:
                if server.acquire():
                    self.working = True
                    sleep(seconds(12))
                    self.working = False
                    return
            except Timeout:
                pass
            sleep(seconds(3))

server, compactors = Server(), many(Compactor, 2)
assume(reliable=[compactors])

@always
def one_compactor():
    """At most one compactor works at a time"""
    return len([c for c in compactors if c.working]) <= 1
