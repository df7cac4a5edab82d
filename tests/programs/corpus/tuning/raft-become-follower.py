"""Is there at most one Raft leader in each term?"""

FIX = param(False)  # Clear the vote only when the term increases

class Server(Node):
    term = durable(0)
    voted_for = durable(None)
    terms_led = durable(set())
    heard_leader = False

    def become_follower(self, term):
        if term > self.term or not FIX:
            self.voted_for = None
        self.term = term

    def request_vote(self, term, candidate):
        if term > self.term:
            self.become_follower(term)
        if term < self.term or self.voted_for not in (None, candidate):
            return False
        self.voted_for = candidate
        return True

    def heartbeat(self, term):
        if term >= self.term:
            self.become_follower(term)
            self.heard_leader = True

    def main(self):
        for attempt in range(3):
            sleep(seconds(2 * self.number))
            if self.heard_leader:
                return
            self.term += 1
            self.voted_for = self.name
            term = self.term
            votes = self.peers.request_vote(term, self.name, timeout=ms(300))
            if any(votes.values()) and self.term == term:
                self.terms_led.add(term)
                self.peers.heartbeat(term, wait=False)
                return

servers = many(Server, 3)

@always
def election_safety():
    """No two servers lead the same term"""
    terms = [term for server in servers for term in server.terms_led]
    return len(terms) == len(set(terms))
