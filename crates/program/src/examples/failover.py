"""Can a Redis failover give one lock to two workers?"""

CONFIRM = param(False)  # Fix: check that the replica has the lock too

class Worker(Node):
    holding = False

    def main(self):
        sleep(ms(100 * self.number))
        me = unique()
        # No TTL, so that expiry cannot be the cause: see lock.py.
        if not primary.set("lock", me, nx=True):
            return
        if not CONFIRM or replica.get("lock") == me:
            self.holding = True
            sleep(seconds(1))
            self.holding = False
        primary.delete_if("lock", me)

workers = many(Worker, 2)
# Replication is asynchronous. A failover redirects calls to the replica.
primary = Redis(persist=True, appendfsync="always")
replica = Redis(persist=True, appendfsync="always", replica_of=primary)

@always
def mutual_exclusion():
    """At most one worker holds the lock"""
    return len([w for w in workers if w.holding]) <= 1

@sometimes
def acquired():
    """A worker acquires the lock"""
    return any(w.holding for w in workers)
