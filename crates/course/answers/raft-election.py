# Expected: pass
# One-way messages, and a vote for each term.
class Server(Node):
    votes = durable({})

    def campaign(self, term):
        if self.votes.setdefault(term, self) == self:
            self.peers.request_vote(term, wait=False)

    def request_vote(self, term):
        if self.votes.setdefault(term, sender()) == sender():
            sender().grant(term, wait=False)

    def grant(self, term):
        observer.announce(term, wait=False)

# Expected: one-leader
# Votes for every candidate.
class Server(Node):
    term = durable(0)
    voted_for = durable(None)

    def campaign(self, term):
        if self.request_vote(term, self.name):
            if any(self.peers.request_vote(term, self.name).values()):
                observer.announce(term, wait=False)

    def request_vote(self, term, candidate):
        if term >= self.term:
            self.term, self.voted_for = term, candidate
        return (term, candidate) == (self.term, self.voted_for)

# Expected: one-leader
# Does not count its own vote.
class Server(Node):
    term = durable(0)
    voted_for = durable(None)

    def campaign(self, term):
        if term:
            if any(self.peers.request_vote(term, self.name).values()):
                observer.announce(term, wait=False)

    def request_vote(self, term, candidate):
        if term > self.term:
            self.term, self.voted_for = term, candidate
        return (term, candidate) == (self.term, self.voted_for)

# Expected: one-leader
# Votes carry no term.
class Server(Node):
    term = durable(0)
    voted_for = durable(None)
    is_candidate = False

    def campaign(self, term):
        if term > self.term:
            self.term, self.voted_for, self.is_candidate = term, self.name, True
            self.peers.request_vote(term, wait=False)

    def request_vote(self, term):
        if term > self.term:
            self.term, self.voted_for, self.is_candidate = term, sender().name, False
            sender().vote(wait=False)

    def vote(self):
        if self.is_candidate:
            self.is_candidate = False
            observer.announce(self.term, wait=False)
