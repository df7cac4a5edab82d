"""Two-phase commit. What if the coordinator dies?"""

SHARDS = param(3, range(1, 6))

class Coordinator(Node):
    begun = durable(False)
    outcome = durable(None)

    def main(self):
        if not self.begun:
            self.begun = True
            votes = shards.prepare()
            unanimous = len(votes) == SHARDS and all(votes.values())
            self.outcome = "commit" if unanimous else "abort"
        elif self.outcome is None:  # restarted before deciding
            self.outcome = "abort"
        shards.decide(self.outcome, wait=False)

    def inquire(self):
        return self.outcome

class Shard(Node):
    state = durable("working")

    def main(self):
        wait_until(lambda: self.state != "working")
        while self.state == "prepared":
            sleep(seconds(2))
            try:
                if self.state == "prepared":
                    self.decide(coordinator.inquire())
            except Timeout:
                pass

    def prepare(self):
        if self.state == "working":
            self.state = "prepared"
        return self.state != "abort"

    def decide(self, outcome):
        self.state = outcome or self.state

    @action
    def give_up(self):
        if self.state == "working":
            self.state = "abort"

coordinator, shards = Coordinator(), many(Shard, SHARDS)

@always
def agreement():
    """No two shards decide differently"""
    states = {shard.state for shard in shards}
    return not ("commit" in states and "abort" in states)

@eventually
def nobody_in_doubt():
    return all(shard.state != "prepared" for shard in shards)

@sometimes
def commits():
    return all(shard.state == "commit" for shard in shards)
