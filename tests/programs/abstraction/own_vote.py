"""A group call includes its caller, whose own response comes after a wait."""
class Member(Node):
    has_voted = durable(False)
    voters = []

    def main(self):
        if self.number == 1:
            self.voters = list(members.vote(need=2))

    def vote(self):
        if sender() == self:
            sleep(ms(1))
        self.has_voted = True

members = many(Member, 3)

@always
def votes_are_durable():
    return all(voter.has_voted for voter in members[0].voters)
