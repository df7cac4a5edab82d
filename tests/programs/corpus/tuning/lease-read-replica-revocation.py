"""Can an edge serve reads locally under a lease that the master revokes before each write?"""

FIX = param(False)  # Wait a whole lease on the monotonic clock if the revocation fails
LEASE = seconds(30)

class Master(Node):
    version = durable(1)
    leased_until = durable(None)
    writing = durable(False)

    def lease(self):
        if self.writing:
            raise Failed("write in progress")
        self.leased_until = now() + LEASE
        return self.version

    def main(self):
        if self.version == 2:
            return
        sleep(seconds(5))
        self.writing = True
        if self.leased_until is not None:
            try:
                edge.revoke(2)
            except Timeout:
                sleep(LEASE if FIX else max(ms(0), self.leased_until - now()))
        self.version, self.writing = 2, False

class Edge(Node):
    local = None
    oldest_allowed = 0

    def revoke(self, version):
        self.oldest_allowed = version
        if self.local is not None and self.local < version:
            self.local = None

    def main(self):
        for term in range(3):
            sleep(seconds(1))
            try:
                version = master.lease()
            except (Timeout, Failed):
                continue
            if version >= self.oldest_allowed:
                self.local = version
            sleep(seconds(15))
            self.local = None

master, edge = Master(), Edge()
assume(reliable=[edge])

@always
def no_stale_reads():
    """An edge that serves reads has the master's version"""
    return edge.local in (None, master.version)
