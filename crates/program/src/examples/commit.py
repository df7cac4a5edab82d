"""Does two-phase commit block if the coordinator crashes?"""

SHARDS = param(3, range(1, 6))  # The number of participants

class Coordinator(Node):
    begun = durable(False)
    outcome = durable(None)

    def main(self):
        if not self.begun:
            self.begun = True
            votes = shards.prepare()
            unanimous = len(votes) == SHARDS and all(votes.values())
            self.outcome = "commit" if unanimous else "abort"
        elif self.outcome is None:  # Recovery: no decision was logged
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
        """Abort before voting"""
        if self.state == "working":
            self.state = "abort"

coordinator, shards = Coordinator(), many(Shard, SHARDS)

@eventually
def nobody_in_doubt():
    """No shard stays in doubt"""
    return all(shard.state != "prepared" for shard in shards)

@always
def agreement():
    """No two shards decide differently"""
    states = {shard.state for shard in shards}
    return not ("commit" in states and "abort" in states)

@sometimes
def commits():
    """Every shard commits"""
    return all(shard.state == "commit" for shard in shards)
