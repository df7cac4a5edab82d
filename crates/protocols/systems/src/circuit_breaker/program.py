"""A dependency stops responding. Does a circuit breaker save its caller?"""

BREAKER = param(True)  # Call Pricing through a circuit breaker
FALLBACK = param(True)  # Return the cached price instead of an error
BULKHEAD = param(False)  # Limit concurrent calls, which keeps one thread free
WINDOW_SIZE = param(4, range(1, 1001))  # slidingWindowSize and minimumNumberOfCalls
THRESHOLD = param(50, range(1, 101))  # failureRateThreshold, in percent
OPEN_WAIT = param(seconds(5))  # waitDurationInOpenState
TRIAL_CALLS = param(2, range(1, 1001))  # permittedNumberOfCallsInHalfOpenState
CALL_TIMEOUT = param(seconds(1))  # The breaker has no timeout of its own
PRICE_RISES = param(False)  # The price changes just before the burst
MISTAKE = param("none", "timeouts-not-recorded")  # Missing from recordExceptions

THREADS = 3
QUEUE_TIMEOUT = ms(100)  # How long a request waits for a thread
# In milliseconds: light traffic, a burst at 5 s, and light traffic again.
ARRIVALS = [500, 1000, 2000, 3500, 5000, 5200, 5400, 5600, 10000, 11500, 13000]


class Shop(Node):
    state = "CLOSED"
    window = []  # The latest outcomes; True is a failure
    open_until = None
    permits = 0
    cached = None
    queued = 0  # Requests that are waiting for a thread
    busy = 0  # Threads that are waiting for Pricing
    refused = 0  # These two are only for the properties
    timeouts_in_a_row = 0

    def view(self):
        self.queued += 1
        has_thread = wait_until(lambda: self.busy < THREADS, timeout=QUEUE_TIMEOUT)
        self.queued -= 1
        if not has_thread:
            self.refused += 1
            return "no thread", None
        if BULKHEAD and self.busy == THREADS - 1:
            return self.fallback()  # BulkheadFullException
        if not self.try_acquire_permission():
            return self.fallback()  # CallNotPermittedException
        self.busy += 1
        try:
            self.cached = pricing.get_price(timeout=CALL_TIMEOUT)
        except Timeout:
            self.busy -= 1
            self.timeouts_in_a_row += 1
            # An exception that is neither recorded nor ignored counts as a success.
            self.record(failed=MISTAKE != "timeouts-not-recorded")
            return self.fallback()
        self.busy -= 1
        self.timeouts_in_a_row = 0
        self.record(failed=False)
        return "live", self.cached

    def fallback(self):
        if FALLBACK and self.cached is not None:
            return "cached", self.cached
        return "error", None

    def try_acquire_permission(self):
        # No timer ends the open state: the first call after the wait does.
        if self.state == "OPEN" and now() > self.open_until:
            self.state, self.window = "HALF_OPEN", []
            self.permits = TRIAL_CALLS
        if self.state == "HALF_OPEN" and self.permits > 0:
            self.permits -= 1
            return True
        return self.state == "CLOSED"

    def record(self, failed):
        if not BREAKER or self.state == "OPEN":
            return
        size = TRIAL_CALLS if self.state == "HALF_OPEN" else WINDOW_SIZE
        self.window = (self.window + [failed])[-size:]
        if len(self.window) < size:
            return  # Too few calls for a failure rate
        if 100 * self.window.count(True) >= THRESHOLD * size:
            self.state, self.open_until = "OPEN", now() + OPEN_WAIT
        elif self.state == "HALF_OPEN":
            self.state, self.window, self.timeouts_in_a_row = "CLOSED", [], 0


class Pricing(Node):
    price = durable(100)

    def get_price(self):
        return self.price

    def main(self):
        if PRICE_RISES and self.price == 100:
            sleep(ms(4800))
            self.price += 20


class Client(Node):
    outcome = None
    price = None

    def main(self):
        for at in ARRIVALS:
            self.view_at(ms(at), wait=False)

    def view_at(self, at):
        sleep(at)
        response = shop.view(timeout=CALL_TIMEOUT + seconds(1))
        self.outcome, self.price = response


client, shop, pricing = Client(), Shop(), Pricing()


@always
def threads_available():
    """Shop has a free thread for every request"""
    return shop.refused == 0


@always
def stops_calling():
    """Calls are cut off once a whole window of them has timed out"""
    return shop.state != "CLOSED" or shop.timeouts_in_a_row < WINDOW_SIZE


@always
def fallback_fresh():
    """While the breaker is open, the fallback price is current"""
    in_use = FALLBACK and shop.state == "OPEN" and shop.cached is not None
    return not in_use or shop.cached == pricing.price


if BREAKER:
    show_states(
        shop.state,
        {"CLOSED": ["OPEN"], "OPEN": ["HALF_OPEN"], "HALF_OPEN": ["OPEN", "CLOSED"]},
        notes={"CLOSED": "calls pass", "OPEN": "fail fast", "HALF_OPEN": "trial calls"},
        title="Circuit breaker",
    )
show_queue(shop.busy, THREADS, title="Busy threads")
