"""A node that is down looks neither as it did before, nor as it will after its restart."""
class Member(Node):
    epoch = durable(0)
    serving = 0
    heard = 0

    def main(self):
        self.epoch = min(self.epoch + 1, 2)
        self.serving = self.epoch
        self.peers.announce(self.epoch, wait=False)

    def announce(self, epoch):
        self.heard = epoch

members = many(Member, 2)
assume(stops=1)

@always
def epochs_are_durable():
    return all(max(member.serving, member.peers[0].heard) <= member.epoch for member in members)
