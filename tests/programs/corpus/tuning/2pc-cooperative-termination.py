"""May a branch in doubt abort if its peer knows nothing about the transaction?"""

FIX = param(False)  # Keep the outcome after applying it

class Coordinator(Node):
    decision = durable(None)

    def main(self):
        if self.decision is None:
            votes = branches.prepare()
            self.decision = "commit" if len(votes) == 2 and all(votes.values()) else "abort"
        while len(branches.finish(self.decision)) < 2:
            sleep(seconds(2))

class Branch(Node):
    record = durable(None)
    applied = durable([])

    def main(self):
        while True:
            wait_until(lambda: self.record == "prepared")
            if wait_until(lambda: self.record != "prepared", timeout=seconds(10)):
                continue
            for state in self.peers.status().values():
                if state != "prepared":
                    self.finish(state)

    def prepare(self):
        if self.record is None and len(self.applied) == 0:
            self.record = "prepared"
        return self.record == "prepared"

    def status(self):
        if self.record is None:
            self.record = "abort"
        return self.record

    def finish(self, decision):
        if self.record == "prepared":
            self.applied.append(decision)
            self.record = decision if FIX else None
        elif self.record is None and decision == "abort":
            self.record = decision

coordinator, branches = Coordinator(), many(Branch, 2)

@always
def same_outcome():
    """The branches apply the same decision"""
    return len({decision for b in branches for decision in b.applied}) <= 1

@sometimes
def commits():
    """Both branches commit"""
    return all("commit" in b.applied for b in branches)
