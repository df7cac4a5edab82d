"""Do both venues confirm, if each of them releases a reservation after 15 minutes?"""

FIX = param(False)  # Release reservations only on Cancel
EXPIRY = minutes(15)

class Agent(Node):
    decision = durable(None)
    finished = durable(False)

    def main(self):
        if self.decision is None:
            tries = venues.reserve()
            self.decision = len(tries) == 2 and all(tries.values())
        while not self.finished:
            try:
                for venue in venues:
                    if self.decision:
                        venue.confirm()
                    else:
                        venue.cancel()
                self.finished = True
            except Timeout:
                sleep(seconds(5))

class Venue(Node):
    state = durable("free")
    deadline = durable(None)

    def reserve(self):
        if self.state == "free":
            self.state, self.deadline = "reserved", now() + EXPIRY
        return self.state != "released"

    def confirm(self):
        if self.state == "reserved":
            self.state = "confirmed" if FIX or now() < self.deadline else "released"

    def cancel(self):
        self.state = "released"

agent, venues = Agent(), many(Venue, 2)
assume(clocks="synchronized")

@always
def all_or_nothing():
    """No venue is confirmed while another is released"""
    return not {"confirmed", "released"}.issubset({v.state for v in venues})

@eventually
def finishes():
    """The transaction finishes"""
    return agent.finished
