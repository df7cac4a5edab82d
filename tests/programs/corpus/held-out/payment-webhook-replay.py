"""Do a timestamp tolerance and a list of recent event IDs stop a payment webhook from being replayed?"""

FIX = param(False)  # Refuse events that are not newer than the last forgotten one
TOLERANCE = minutes(5)

class Provider(Node):
    def main(self):
        shop.webhook("evt-1", now(), 25, wait=False)

class Shop(Node):
    recent = durable({})
    horizon = durable(None)
    credit = durable(0)

    def main(self):
        for event in self.recent:
            self.forget(event, wait=False)

    def webhook(self, event, signed_at, amount):
        if now() - signed_at > TOLERANCE or event in self.recent:
            return
        if FIX and self.horizon is not None and signed_at <= self.horizon:
            return
        self.recent[event] = signed_at
        self.credit += amount
        self.forget(event, wait=False)

    def forget(self, event):
        sleep(TOLERANCE * 2)
        signed_at = self.recent.pop(event, None)
        if signed_at is not None and (self.horizon is None or signed_at > self.horizon):
            self.horizon = signed_at

provider, shop = Provider(), Shop()
assume(reliable=[provider])

@always
def credited_once():
    """An event is credited at most once"""
    return shop.credit <= 25

@sometimes
def credits():
    """The event is credited"""
    return shop.credit == 25
