"""Does a concurrency limiter keep a tenant to one running export?"""

FIX = param(False)  # Track the IDs of the running exports, instead of a count
SLOTS = 1

class Tenant(Node):
    running = 0

    @action
    def export(self):
        job = unique()
        if not limiter.acquire(job):
            return
        self.running += 1
        sleep(seconds(10))
        self.running -= 1
        limiter.release(job, wait=False)

class Limiter(Node):
    free = durable(SLOTS)
    holders = durable(set())

    def acquire(self, job):
        if FIX:
            if len(self.holders) < SLOTS:
                self.holders.add(job)
            return job in self.holders
        if self.free == 0:
            return False
        self.free -= 1
        return True

    def release(self, job):
        if FIX:
            self.holders.discard(job)
        else:
            self.free += 1

tenant, limiter = Tenant(), Limiter()
assume(reliable=[tenant])

@always
def within_limit():
    """At most one export runs at a time"""
    return tenant.running <= SLOTS
