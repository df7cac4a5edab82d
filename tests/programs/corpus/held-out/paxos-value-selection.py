"""Do three Paxos proposers that start one after another agree?"""

FIX = param(False)  # Adopt the value with the highest ballot

class Acceptor(Node):
    promised = durable(0)
    accepted = durable(None)

    def prepare(self, ballot):
        if ballot <= self.promised:
            raise Failed("nack")
        self.promised = ballot
        return self.accepted

    def accept(self, ballot, value):
        if ballot < self.promised:
            raise Failed("nack")
        self.promised, self.accepted = ballot, (ballot, value)

class Proposer(Node):
    attempts = durable(0)
    learned = durable(None)

    def main(self):
        sleep(seconds(5 * self.number - 4))
        while self.learned is None and self.attempts < 3:
            self.attempts += 1
            self.propose(10 * self.attempts + self.number)
            sleep(seconds(20))

    def propose(self, ballot):
        promises = acceptors.prepare(ballot, need=2)
        if len(promises) < 2:
            return
        earlier = [vote for vote in promises.values() if vote is not None]
        value = self.name
        if earlier:
            value = (max(earlier) if FIX else earlier[0])[1]
        if len(acceptors.accept(ballot, value, need=2)) >= 2:
            self.learned = value

proposers, acceptors = many(Proposer, 3), many(Acceptor, 3)

@always
def agreement():
    """All proposers learn the same value"""
    return len({p.learned for p in proposers if p.learned is not None}) <= 1
