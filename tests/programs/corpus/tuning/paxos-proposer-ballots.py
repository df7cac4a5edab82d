"""Does a Paxos proposer send at most one value with each ballot?"""

FIX = param(False)  # Persist the last ballot used

class Acceptor(Node):
    promised = durable(0)
    votes = durable([])

    def prepare(self, ballot):
        if ballot < self.promised:
            raise Failed("preempted")
        self.promised = ballot
        return self.votes[-1:]

    def accept(self, ballot, value):
        if ballot < self.promised:
            raise Failed("preempted")
        self.promised = ballot
        self.votes.append((ballot, value))

class Proposer(Node):
    last_ballot = durable(0)
    decided = durable(None)

    def main(self):
        ballot = self.last_ballot
        while self.decided is None:
            sleep(seconds(1))
            ballot += 1
            if FIX:
                self.last_ballot = ballot
            promises = acceptors.prepare(ballot, need=2)
            if len(promises) < 2:
                continue
            votes = [vote for promise in promises.values() for vote in promise]
            value = max(votes)[1] if votes else f"cluster-{unique()}"
            if len(acceptors.accept(ballot, value, need=2)) >= 2:
                self.decided = value

proposer, acceptors = Proposer(), many(Acceptor, 3)

@always
def one_value_per_ballot():
    """All votes in a ballot are for the same value"""
    votes = {vote for acceptor in acceptors for vote in acceptor.votes}
    return len(votes) == len({ballot for ballot, value in votes})

@eventually
def decides():
    """A cluster ID is chosen"""
    return proposer.decided is not None
