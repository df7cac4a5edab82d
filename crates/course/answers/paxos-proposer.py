# Expected: pass
# Asks every acceptor, and remembers the result.
class Proposer(Node):
    ballot = durable(0)
    chosen = None

    def propose(self, value):
        if self.chosen is not None:
            return self.chosen
        self.ballot = (self.ballot or self.number) + 10
        ballot, highest, promised = self.ballot, 0, 0
        for is_ok, pair in acceptors.prepare(ballot).values():
            promised += is_ok
            if is_ok and pair and pair[0] > highest:
                highest, value = pair
        if promised >= 2 and sum(acceptors.accept(ballot, value).values()) >= 2:
            self.chosen = value
            return value
        raise Failed("rejected")

# Expected: agreement
# Takes the lowest ballot.
class Proposer(Node):
    rounds = durable(0)

    def propose(self, value):
        self.rounds += 1
        ballot = 2 * self.rounds + self.number
        promises = [pair for is_ok, pair in acceptors.prepare(ballot, need=2).values() if is_ok]
        if len(promises) < 2:
            raise Failed("no majority")
        accepted = [pair for pair in promises if pair]
        if accepted:
            value = min(accepted)[1]
        if sum(acceptors.accept(ballot, value, need=2).values()) < 2:
            raise Failed("no majority")
        return value

# Expected: agreement
# Takes the highest value.
class Proposer(Node):
    rounds = durable(0)

    def propose(self, value):
        self.rounds += 1
        ballot = 2 * self.rounds + self.number
        promises = [pair for is_ok, pair in acceptors.prepare(ballot, need=2).values() if is_ok]
        if len(promises) < 2:
            raise Failed("no majority")
        accepted = [pair for pair in promises if pair]
        if accepted:
            value = max(pair[1] for pair in accepted)
        if sum(acceptors.accept(ballot, value, need=2).values()) < 2:
            raise Failed("no majority")
        return value

# Expected: agreement
# Trusts one acceptor.
class Proposer(Node):
    rounds = durable(0)

    def propose(self, value):
        self.rounds += 1
        ballot = 2 * self.rounds + self.number
        promises = [pair for is_ok, pair in acceptors.prepare(ballot, need=1).values() if is_ok]
        if len(promises) < 1:
            raise Failed("no majority")
        accepted = [pair for pair in promises if pair]
        if accepted:
            value = max(accepted)[1]
        if sum(acceptors.accept(ballot, value, need=1).values()) < 1:
            raise Failed("no majority")
        return value

# Expected: decided-is-chosen
# Returns after one acceptance.
class Proposer(Node):
    rounds = durable(0)
    def propose(self, value):
        self.rounds += 1
        ballot = 2 * self.rounds + self.number
        promises = [pair for is_ok, pair in acceptors.prepare(ballot, need=2).values() if is_ok]
        if len(promises) < 2:
            raise Failed("no majority")
        accepted = [pair for pair in promises if pair]
        if accepted:
            value = max(accepted)[1]
        if not any(acceptors.accept(ballot, value, need=2).values()):
            raise Failed("no majority")
        return value

# Expected: agreement
# Goes on after one promise.
class Proposer(Node):
    rounds = durable(0)
    def propose(self, value):
        self.rounds += 1
        ballot = 2 * self.rounds + self.number
        promises = [pair for is_ok, pair in acceptors.prepare(ballot, need=2).values() if is_ok]
        if not promises:
            raise Failed("no majority")
        accepted = [pair for pair in promises if pair]
        if accepted:
            value = max(accepted)[1]
        if sum(acceptors.accept(ballot, value, need=2).values()) < 2:
            raise Failed("no majority")
        return value
