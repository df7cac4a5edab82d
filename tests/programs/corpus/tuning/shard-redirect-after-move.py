"""Do writes reach the new owner of a shard even if a router's map is stale?"""

FIX = param(False)  # Keep the redirect on disk

class Source(Node):
    rows = durable(set())
    phase = durable("serving")
    redirecting = False

    def main(self):
        sleep(seconds(5))
        while self.phase != "moved":
            self.phase = "moving"
            try:
                target.ingest(self.rows)
            except Timeout:
                continue
            routers.remap()
            self.phase, self.redirecting = "moved", True

    def put(self, row):
        if self.redirecting or (FIX and self.phase == "moved"):
            return "moved"
        if self.phase == "moving":
            return "busy"
        self.rows.add(row)
        return "ok"

class Target(Node):
    rows = durable(set())

    def ingest(self, rows):
        self.rows.update(rows)
        return "ok"

class Router(Node):
    moved = False
    acked = set()

    def remap(self):
        self.moved = True

    def main(self):
        for row in range(4):
            sleep(seconds(4))
            try:
                outcome = target.ingest({row}) if self.moved else source.put(row)
            except Timeout:
                continue
            if outcome == "ok":
                self.acked.add(row)
            self.moved = self.moved or outcome == "moved"

routers, source, target = many(Router, 1), Source(), Target()
assume(reliable=[routers])

@always
def owner_has_writes():
    """The shard's owner has every acknowledged row"""
    return all(r.acked.issubset(target.rows if r.moved or source.phase == "moved" else source.rows) for r in routers)
