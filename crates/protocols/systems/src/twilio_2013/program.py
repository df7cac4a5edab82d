"""Can a Redis restart charge a credit card again and again?"""

FAIL_SAFE = param(False)  # Fix: don't charge if the balance is missing or unwritable
PRICE = 1
THRESHOLD = 10  # Auto-recharge starts below this balance.
RECHARGE = 20


class Master(Node):
    balance = None
    read_only = False
    started = durable(False)

    def main(self):
        if self.started:
            # A restart reads the wrong configuration. Redis looks for an AOF that
            # doesn't exist, and starts as a replica of itself.
            self.read_only = True
        else:
            self.started, self.balance = True, 13

    def get(self):
        return self.balance

    def set(self, balance):
        if self.read_only:
            raise Failed("READONLY")
        self.balance = balance


class Billing(Node):
    calls = durable(0)
    skipped = durable(0)

    def main(self):
        # The customer makes four phone calls. Only the last needs a recharge.
        while self.calls < 4:
            sleep(seconds(10))
            self.calls += 1
            self.bill(self.calls, wait=False)

    def bill(self, call):
        stored = redis.get()
        balance = (stored or 0) - PRICE  # A missing balance counts as zero.
        saved = self.save(balance)
        if balance >= THRESHOLD:
            return
        if FAIL_SAFE and (stored is None or not saved):
            self.skipped += 1
            return
        # The card is charged first, and stays charged if the write fails.
        card.charge(call, RECHARGE)
        self.save(balance + RECHARGE)

    def save(self, balance):
        try:
            redis.set(balance)
            return True
        except (Failed, Timeout):
            return False


class Card(Node):
    charges = durable({})

    def charge(self, call, amount):
        # A duplicated request is harmless, but each call starts a new recharge.
        self.charges[call] = amount


redis = Master()
billing = Billing()
card = Card()


@always
def no_repeated_charge():
    """The card is charged at most once"""
    return len(card.charges) <= 1
