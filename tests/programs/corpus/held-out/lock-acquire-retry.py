"""Is it safe to retry a lock request whose response never arrived?"""

FIX = param(False)  # A repeated request also renews the lock
TTL = seconds(20)
WORK = seconds(10)

class Locks(Node):
    owner = durable(None)
    expires = durable(None)

    def acquire(self, owner):
        if self.owner is None or now() >= self.expires:
            self.owner, self.expires = owner, now() + TTL
        elif FIX and self.owner == owner:
            self.expires = now() + TTL
        return self.owner == owner

class Job(Node):
    running = False
    finished = False

    def main(self):
        sleep(seconds(self.number))
        while not self.finished:
            try:
                if locks.acquire(self.name):
                    self.running = True
                    sleep(WORK)
                    self.running, self.finished = False, True
            except Timeout:
                pass
            sleep(seconds(2))

locks, jobs = Locks(), many(Job, 2)
assume(reliable=[jobs], clocks="synchronized")

@always
def one_job():
    """At most one job runs at a time"""
    return len([job for job in jobs if job.running]) <= 1

@eventually
def all_finish():
    """Every job runs in the end"""
    return all(job.finished for job in jobs)
