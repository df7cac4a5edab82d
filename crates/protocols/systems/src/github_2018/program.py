"""Can a 43-second partition make two data centres diverge?"""

SAME_REGION = param(False)  # Fix: never promote a primary in another region


class App(Node):
    primary = durable(None)
    pending = durable([("A", 5), ("B", 10), ("C", 50)])  # (row, seconds to wait)
    acknowledged = durable([])

    def main(self):
        while self.pending:
            row, pause = self.pending.pop(0)
            sleep(seconds(pause))
            self.write(row, wait=False)

    def write(self, row):
        (self.primary or east).insert(row)
        self.acknowledged.append(row)

    def redirect(self, primary):
        self.primary = primary


class MySQL(Node):
    writable = durable(False)
    binlog = durable([])

    def insert(self, row):
        if row not in self.binlog:
            self.binlog.append(row)
        if self == east:
            # Asynchronous replication: the commit doesn't wait for the other coast.
            west.replicate(self.binlog, wait=False)

    def replicate(self, rows):
        if not self.writable:
            self.binlog.extend(rows[len(self.binlog):])

    def ping(self):
        pass

    def check_primary(self):
        return reachable(east)

    def promote(self):
        self.writable = True


class Orchestrator(Node):
    """The Raft quorum outside the East Coast data centre"""
    state = durable("watching")
    promoted = durable(False)

    def main(self):
        for _ in range(3):
            sleep(seconds(20))
            self.check(wait=False)

    def check(self):
        if self.state != "failover":
            # From here, a partition looks the same as a dead primary.
            if reachable(east) or west.check_primary(timeout=seconds(2)):
                self.state = "watching"
                return
            if SAME_REGION:
                self.state = "no candidate"
                return
            self.state = "failover"
        if not self.promoted:
            west.promote()
            self.promoted = True
        app.redirect(west)  # Repeated, because the application may be unreachable.


def reachable(server):
    try:
        server.ping()
        return True
    except Timeout:
        return False


app = App()
east = MySQL(writable=True)
west = MySQL()
orchestrator = Orchestrator()


def missing(server):
    return [row for row in app.acknowledged if row not in server.binlog]


@always
def no_divergence():
    """At least one data centre has every acknowledged write"""
    return not (missing(east) and missing(west))
