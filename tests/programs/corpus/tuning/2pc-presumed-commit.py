"""Under presumed commit, may the coordinator forget an abort once every shard has acknowledged it?"""

FIX = param(False)  # A shard records the abort of a transaction that it has not prepared

class Coordinator(Node):
    active = durable({})
    decision = durable(None)

    def main(self):
        self.active["t1"] = "collecting"
        votes = shards.prepare("t1")
        self.decision = "committed" if len(votes) == 2 and all(votes.values()) else "aborted"
        while self.decision == "aborted" and len(shards.abort("t1")) < 2:
            sleep(seconds(1))
        del self.active["t1"]

    def inquire(self, tx):
        return "prepared" if tx in self.active else "committed"

class Shard(Node):
    states = durable({})

    def main(self):
        while True:
            wait_until(lambda: self.states.get("t1") == "prepared")
            sleep(seconds(2))
            try:
                state = coordinator.inquire("t1")
                if self.states["t1"] == "prepared":
                    self.states["t1"] = state
            except Timeout:
                pass

    def prepare(self, tx):
        return self.states.setdefault(tx, "prepared") != "aborted"

    def abort(self, tx):
        if FIX or tx in self.states:
            self.states[tx] = "aborted"

coordinator, shards = Coordinator(), many(Shard, 2)
assume(reliable=[coordinator])

@always
def follows_decision():
    """A shard commits only what the coordinator has committed"""
    return coordinator.decision == "committed" or all(s.states.get("t1") != "committed" for s in shards)

@sometimes
def commits():
    """Both shards commit"""
    return all(s.states.get("t1") == "committed" for s in shards)
