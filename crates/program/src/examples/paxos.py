"""Can Paxos choose two values if a quorum is not a majority?"""

ACCEPTORS = param(3, range(1, 6))  # The number of acceptors
ROUNDS = param(2, range(1, 5))  # Ballots per proposer
MAJORITY = param(False)  # Fix: any two quorums intersect
QUORUM = ACCEPTORS // 2 + 1 if MAJORITY else max(1, ACCEPTORS // 2)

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
    """Both proposers learn the chosen value"""
    return all(p.chosen for p in proposers)
