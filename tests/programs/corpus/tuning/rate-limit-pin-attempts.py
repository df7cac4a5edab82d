"""Is a PIN limited to two guesses, if both the gateway and Redis count them?"""

FIX = param(False)  # Keep the gateway's count on disk
LIMIT = 2

class Attacker(Node):
    checked = 0

    def main(self):
        for pin in range(4):
            try:
                if gateway.guess(pin, timeout=seconds(3)) != "locked":
                    self.checked += 1
            except (Timeout, Failed):
                pass
            sleep(seconds(10))

class Gateway(Node):
    attempts = 0
    saved = durable(0)

    def guess(self, pin):
        shared = redis.incr("attempts:card-1", px=days(1))
        self.attempts = max(shared, self.attempts + 1, self.saved + 1)
        if FIX:
            self.saved = self.attempts
        if self.attempts > LIMIT:
            return "locked"
        return "right" if pin == 4711 else "wrong"

attacker, gateway, redis = Attacker(), Gateway(), Redis()
assume(reliable=[attacker])

@always
def limited():
    """At most two guesses are checked"""
    return attacker.checked <= LIMIT

@sometimes
def checks():
    """A guess is checked"""
    return attacker.checked > 0
