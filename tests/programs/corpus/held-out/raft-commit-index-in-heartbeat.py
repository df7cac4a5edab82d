"""Do Raft servers commit the same entry at an index across a change of leader?"""

FIX = param(False)  # Commit on a heartbeat only if the entry's term matches the leader's

class Server(Node):
    term = durable(0)
    entry = durable(None)
    committed = durable(None)

    def vote(self, term, last_term):
        if term <= self.term:
            raise Failed("stale term")
        self.term = term
        if self.entry is not None and self.entry[0] > last_term:
            raise Failed("log is behind")

    def append(self, term, entry):
        if term < self.term:
            raise Failed("stale term")
        self.term, self.entry = term, entry

    def heartbeat(self, term, entry_term):
        if term < self.term or self.entry is None:
            return
        self.term = term
        if not FIX or self.entry[0] == entry_term:
            self.committed = self.entry[1]

    def main(self):
        sleep(seconds(4 * self.number - 3))
        if self.committed is not None or self.number == 3:
            return
        self.term += 2 - (self.term + self.number) % 2
        term = self.term
        if not self.peers.vote(term, self.entry[0] if self.entry else 0, need=1) or self.term != term:
            return
        entry = (term, self.entry[1] if self.entry else f"command from {self.name}")
        self.entry = entry
        if self.peers.append(term, entry, need=1):
            self.committed = entry[1]
            for beat in range(5):
                self.peers.heartbeat(term, term, wait=False)
                sleep(seconds(1))

servers = many(Server, 3)

@always
def state_machine_safety():
    """No two servers commit different commands"""
    return len({s.committed for s in servers if s.committed is not None}) <= 1
