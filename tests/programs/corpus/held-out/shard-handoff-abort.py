"""Does a shard have at most one owner when a handoff can be aborted?"""

FIX = param(False)  # Stay frozen and retry until the outcome is known

class Shard(Node):
    state = durable("absent")
    rows = durable([])

    def main(self):
        if self.state == "frozen":
            self.hand_off()

    def put(self, row):
        if self.state != "owner":
            raise Failed("wrong shard")
        self.rows.append(row)

    def adopt(self, rows):
        if self.state == "absent":
            self.state, self.rows = "owner", rows

    @action
    def rebalance(self):
        if self.name == "old" and self.state == "owner":
            self.state = "frozen"
            self.hand_off()

    def hand_off(self):
        while self.state == "frozen":
            try:
                new.adopt(self.rows, timeout=seconds(3))
                self.state, self.rows = "released", []
            except Timeout:
                if not FIX:
                    self.state = "owner"

class Client(Node):
    def main(self):
        for row in range(3):
            sleep(seconds(3))
            for shard in [old, new]:
                try:
                    shard.put(row)
                    break
                except (Timeout, Failed):
                    pass

client, old, new = Client(), Shard(state="owner"), Shard()

@always
def single_owner():
    """At most one server accepts writes for the shard"""
    return not (old.state == "owner" and new.state == "owner")
