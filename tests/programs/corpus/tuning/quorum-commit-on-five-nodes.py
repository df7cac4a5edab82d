"""Is an entry on three of five nodes by the time the leader commits it?"""

FIX = param(False)  # Count each follower once
MAJORITY = 3

class Leader(Node):
    log = durable([])
    committed = durable(0)
    acks = []

    def main(self):
        while self.committed < 2:
            sleep(seconds(1))
            index = self.committed + 1
            if len(self.log) < index:
                self.log.append(f"command {index}")
            self.acks = []
            followers.replicate(self.log, wait=False)
            if wait_until(lambda: 1 + len(self.acks) >= MAJORITY, timeout=ms(500)):
                self.committed = index

    def ack(self, length):
        if length != self.committed + 1:
            return
        if not FIX or sender() not in self.acks:
            self.acks.append(sender())

class Follower(Node):
    log = durable([])

    def replicate(self, log):
        if len(log) > len(self.log):
            self.log = log
        leader.ack(len(log), wait=False)

leader, followers = Leader(), many(Follower, 4)

@always
def committed_on_majority():
    """A committed entry is stored on a majority"""
    return 1 + len([f for f in followers if len(f.log) >= leader.committed]) >= MAJORITY

@eventually
def commits():
    """Both entries are committed"""
    return leader.committed == 2
