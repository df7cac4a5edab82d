"""Single-decree Paxos. Can two values be chosen?"""

ACCEPTORS = param(3, range(1, 6))
ROUNDS = param(2, range(1, 5))
QUORUM = param(2, range(1, 6))  # Must be a majority

class Acceptor(Node):
    promised = durable(0)
    accepted = durable((0, None))

    def prepare(self, ballot):
        if ballot > self.promised:
            self.promised = ballot
            return self.accepted

    def accept(self, ballot, value):
        if ballot >= self.promised:
            self.promised, self.accepted = ballot, (ballot, value)
            return True

class Proposer(Node):
    round = durable(0)
    chosen = durable(None)

    def main(self):
        while self.chosen is None and self.round < ROUNDS:
            self.round += 1
            ballot = 10 * self.round + self.number
            promises = acceptors.prepare(ballot, need=QUORUM)
            if granted(promises):
                value = max(promises.values())[1] or self.number
                if granted(acceptors.accept(ballot, value, need=QUORUM)):
                    self.chosen = value

def granted(replies):
    return len(replies) == QUORUM and all(replies.values())

proposers, acceptors = many(Proposer, 2), many(Acceptor, ACCEPTORS)

@always
def one_value():
    """At most one value is chosen"""
    return len({p.chosen for p in proposers if p.chosen}) <= 1

@sometimes
def both_learn():
    return all(p.chosen for p in proposers)
