"""Does a live member always clear its name after being suspected?"""

FIX = param(False)  # Refute with an incarnation above the suspected one

class Member(Node):
    incarnation = 0

    def ping(self):
        return True

    def suspect(self, incarnation):
        if FIX:
            self.incarnation = max(self.incarnation, incarnation)
        self.incarnation += 1
        return self.incarnation

class Prober(Node):
    status = "alive"
    incarnation = 0

    def main(self):
        for period in range(5):
            sleep(seconds(5))
            if self.status != "alive":
                return
            try:
                member.ping()
            except Timeout:
                self.status = "suspect"
                self.spread_suspicion()

    def spread_suspicion(self):
        while True:
            try:
                refutation = member.suspect(self.incarnation)
                if refutation > self.incarnation:
                    self.status, self.incarnation = "alive", refutation
                return
            except Timeout:
                sleep(seconds(2))

prober, member = Prober(), Member()
assume(reliable=[prober])

@eventually
def seen_alive():
    """A running member is considered alive in the end"""
    return prober.status == "alive"
