"""Can a G-counter replica do without a disk, and fetch its state from a peer after a restart?"""

FIX = param(False)  # Count in a fresh slot after each start

class Site(Node):
    counts = {}
    slot = None

    def main(self):
        while self.slot is None:
            for state in self.peers.state(need=1).values():
                self.merge(state)
                self.slot = f"{self.name}/{unique()}" if FIX else self.name

    def state(self):
        return self.counts

    def merge(self, counts):
        for slot, count in counts.items():
            self.counts[slot] = max(count, self.counts.get(slot, 0))

    def increment(self):
        if self.slot is None:
            raise Failed("starting")
        self.counts[self.slot] = self.counts.get(self.slot, 0) + 1
        if not self.peers.merge(self.counts, need=1):
            raise Failed("not replicated")

class Client(Node):
    counted = 0

    def main(self):
        for view in range(3):
            sleep(seconds(3))
            try:
                sites[0].increment(timeout=seconds(2))
                self.counted += 1
            except (Timeout, Failed):
                pass

client, sites = Client(), many(Site, 3)
assume(reliable=[client, sites[1], sites[2]])

@always
def no_lost_increment():
    """The merged counter includes every acknowledged increment"""
    slots = {slot for site in sites for slot in site.counts}
    return sum(max(site.counts.get(slot, 0) for site in sites) for slot in slots) >= client.counted
