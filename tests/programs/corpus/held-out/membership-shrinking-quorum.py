"""Can a cluster that drops silent members from its view still elect only one master?"""

FIX = param(False)  # Require a majority of the configured members

class Member(Node):
    voted_for = durable(None)
    is_master = durable(False)
    misses = {}

    def ping(self):
        return True

    def vote(self, candidate):
        if self.voted_for is None:
            self.voted_for = candidate
        return self.voted_for == candidate

    def view(self):
        return [peer for peer in self.peers if self.misses.get(peer, 0) < 3]

    def main(self):
        for probe in range(4):
            sleep(seconds(1))
            alive = self.peers.ping(timeout=ms(500))
            for peer in self.peers:
                self.misses[peer] = 0 if peer in alive else self.misses.get(peer, 0) + 1
        sleep(seconds(self.number))
        if self.vote(self.name):
            votes = 1 + len([v for v in self.peers.vote(self.name).values() if v])
            size = len(members) if FIX else 1 + len(self.view())
            self.is_master = 2 * votes > size

members = many(Member, 3)

@always
def no_split_brain():
    """At most one member becomes master"""
    return len([m for m in members if m.is_master]) <= 1
