"""Does every chunk keep two replicas when a storage node is decommissioned?"""

FIX = param(False)  # Leave only after every peer has confirmed the chunks

class Store(Node):
    chunks = durable(set())
    left = durable(False)

    def absorb(self, chunks):
        self.chunks.update(chunks)

    def leave(self):
        streamed = self.peers.absorb(self.chunks, timeout=seconds(2))
        if FIX and len(streamed) < len(self.peers):
            raise Failed("streaming failed")
        self.chunks, self.left = set(), True

class Admin(Node):
    seeded = durable(False)
    ring = durable([1, 2, 3])

    def main(self):
        while not self.seeded:
            try:
                for chunk, owners in {"a": [0, 1], "b": [1, 2], "c": [2, 0]}.items():
                    for owner in owners:
                        stores[owner].absorb({chunk})
                self.seeded = True
            except Timeout:
                sleep(seconds(1))

    @action
    def decommission(self):
        while self.seeded and 1 in self.ring:
            try:
                stores[0].leave(timeout=seconds(5))
                self.ring = [2, 3]
            except (Timeout, Failed):
                sleep(seconds(5))

admin, stores = Admin(), many(Store, 3)

@always
def two_replicas():
    """Every chunk is on at least two nodes"""
    return not admin.seeded or all(len([s for s in stores if c in s.chunks]) >= 2 for c in ["a", "b", "c"])
