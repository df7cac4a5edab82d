"""Does Redlock on three Redis servers give mutual exclusion?"""

FIX = param(False)  # Sync every write to disk (appendfsync always)
TTL = seconds(60)
WORK = seconds(15)

class Worker(Node):
    inside = False

    def try_lock(self, owner):
        started, granted = now(), 0
        for server in [a, b, c]:
            try:
                if server.set("lock", owner, nx=True, px=TTL, timeout=ms(200)):
                    granted += 1
            except Timeout:
                pass
        return granted >= 2 and now() - started + WORK < TTL

    def unlock(self, owner):
        for server in [a, b, c]:
            server.delete_if("lock", owner, wait=False)

    def main(self):
        sleep(seconds(6 * self.number - 5))
        for attempt in range(4):
            owner = unique()
            if self.try_lock(owner):
                self.inside = True
                sleep(WORK)
                self.inside = False
                self.unlock(owner)
                return
            self.unlock(owner)
            sleep(seconds(5))

workers = many(Worker, 2)
a, b, c = Redis(persist=FIX, appendfsync="always"), Redis(persist=FIX, appendfsync="always"), Redis(persist=FIX, appendfsync="always")
assume(reliable=[workers], clocks="synchronized")

@always
def mutual_exclusion():
    """At most one worker is in the critical section"""
    return len([w for w in workers if w.inside]) <= 1
