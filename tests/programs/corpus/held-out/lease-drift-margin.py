"""Is using less than half of a lease enough of a margin for clock drift?"""

FIX = param(False)  # Use only a quarter of the lease
LEASE = seconds(60)
USABLE = seconds(15) if FIX else seconds(26)

class Grantor(Node):
    taken = durable(False)

    def main(self):
        while True:
            wait_until(lambda: self.taken)
            sleep(LEASE)
            self.taken = False

    def grant(self):
        if self.taken:
            return False
        self.taken = True
        return True

class Holder(Node):
    owns_volume = False
    had_turn = durable(False)

    def main(self):
        sleep(seconds(self.number))
        while not self.had_turn:
            try:
                self.had_turn = grantor.grant(timeout=ms(500))
            except Timeout:
                pass
            if self.had_turn:
                self.owns_volume = True
                sleep(USABLE)
                self.owns_volume = False
            else:
                sleep(seconds(3))

grantor, holders = Grantor(), many(Holder, 2)
assume(max_pause=seconds(1))

@always
def exclusive_volume():
    """At most one node has the volume mounted"""
    return len([h for h in holders if h.owns_volume]) <= 1
