"""Can more requests pass a rate limiter in one second than its limit?"""

ALGORITHM = param(  # The Lua script that Redis runs for each request
    "fixed-window", "sliding-window", "token-bucket", "leaky-bucket"
)
LIMIT = param(2, range(1, 1001))  # Requests per second, and the size of a bucket
TRAFFIC = param("spread", "boundary", "concurrent")  # When the requests arrive
FAIL_OPEN = param(False)  # Admit requests if Redis does not respond
MISTAKE = param("none", "get-then-incr", "incr-then-expire")  # Fixed window, no Lua

WINDOW = seconds(1)
INTERVAL = ms((1000 + LIMIT - 1) // LIMIT)  # 1 / rate, rounded up
TOKEN = 1000  # Tokens are counted in thousandths
REDIS_TIMEOUT = ms(300)
ARRIVALS = {  # In milliseconds
    "spread": [200, 400, 600, 1600, 2600],
    "boundary": [800, 900, 1100, 1200, 1400, 1950],
    "concurrent": [200, 400, 400, 1600],
}


class RedisServer(Node):
    """A method runs without interruption, like a command or a Lua script."""

    epoch = None  # Fixed windows are aligned to this instant
    count = 0  # Fixed window
    window_end = None
    has_ttl = False
    locked_out = False  # Only for the property
    log = []  # Sliding window: a sorted set of admission times
    tokens = LIMIT * TOKEN  # Token bucket
    refilled_at = None
    next_slot = None  # Leaky bucket

    def main(self):
        self.epoch = self.refilled_at = self.next_slot = now()

    # Each script returns how long the request must wait, or None to reject it.

    def fixed_window(self):
        if self.incr() == 1:
            self.expire()
        if self.count > LIMIT:
            return None  # The quota is used up
        return ms(0)  # Within the quota

    def sliding_window(self):
        self.log = [at for at in self.log if at > now() - WINDOW]  # ZREMRANGEBYSCORE
        if len(self.log) >= LIMIT:  # ZCARD
            return None  # The last second is full
        self.log.append(now())  # ZADD
        return ms(0)

    def token_bucket(self):
        # No timer is needed: add the tokens earned since the last request.
        earned = max(ms(0), now() - self.refilled_at) * TOKEN // INTERVAL
        self.tokens = min(LIMIT * TOKEN, self.tokens + earned)
        self.refilled_at = now()
        if self.tokens < TOKEN:
            return None  # No whole token is left
        self.tokens -= TOKEN
        return ms(0)

    def leaky_bucket(self):
        delay = max(ms(0), self.next_slot - now())
        if delay > LIMIT * INTERVAL:
            return None  # The queue is full
        self.next_slot = now() + delay + INTERVAL
        return delay

    def run_script(self):
        if ALGORITHM == "fixed-window":
            delay = self.fixed_window()
        elif ALGORITHM == "sliding-window":
            delay = self.sliding_window()
        elif ALGORITHM == "token-bucket":
            delay = self.token_bucket()
        else:
            delay = self.leaky_bucket()
        if delay is not None and ALGORITHM != "sliding-window":
            self.log.append(now() + delay)  # Only for the picture
        return delay, now()

    def get(self):
        self.check_lockout()
        return self.count  # May be stale by the time it is used

    def incr(self):
        if self.count == 0:
            self.window_end = now() + WINDOW - (now() - self.epoch) % WINDOW
        self.check_lockout()
        self.count += 1
        return self.count

    def expire(self):
        if self.count > 0 and not self.has_ttl:
            self.has_ttl = True
            self.delete_at(self.window_end, wait=False)

    def delete_at(self, deadline):
        sleep(max(ms(0), deadline - now()))
        self.count, self.has_ttl = 0, False

    def check_lockout(self):
        if self.count >= LIMIT and not self.has_ttl and now() > self.window_end:
            self.locked_out = True


class Gateway(Node):
    queued = 0

    def request(self, number):
        try:
            if ALGORITHM == "fixed-window" and MISTAKE != "none":
                delay, decided_at = self.separate_commands(), now()
            else:
                delay, decided_at = redis.run_script(timeout=REDIS_TIMEOUT)
        except Timeout:
            if not FAIL_OPEN:
                return 503
            delay, decided_at = ms(0), now()
        if delay is None:
            return 429
        if delay > ms(0):
            self.queued += 1
            sleep(delay)
            self.queued -= 1
        service.forward(number, decided_at + delay, wait=False)
        return 200

    def separate_commands(self):
        if MISTAKE == "get-then-incr":
            # Another gateway can read the same count before this one increments it.
            allowed = redis.get(timeout=REDIS_TIMEOUT) < LIMIT
            count = redis.incr(timeout=REDIS_TIMEOUT) if allowed else None
        else:
            count = redis.incr(timeout=REDIS_TIMEOUT)
            allowed = count <= LIMIT
        if count == 1:
            # A crash here leaves a counter that never expires.
            redis.expire(timeout=REDIS_TIMEOUT)
        return ms(0) if allowed else None


class Service(Node):
    admitted = {}  # When the limiter let each request pass

    def forward(self, number, at):
        self.admitted[number] = at


class Client(Node):
    passed = 0
    rejected = []  # When each rejected request was sent

    def main(self):
        for index, at in enumerate(ARRIVALS[TRAFFIC]):
            self.send_at(ms(at), index + 1, gateways[index % 2], wait=False)

    def send_at(self, at, number, gateway):
        sleep(at)
        if gateway.request(number, timeout=seconds(2)) == 200:
            self.passed += 1
        else:
            self.rejected.append(at)


client = Client()
gateways = many(Gateway, 2)
redis = RedisServer()
service = Service()


def peak():
    """The most requests admitted within one second, wherever that second starts"""
    times = service.admitted.values()
    windows = [[at for at in times if start <= at < start + WINDOW] for start in times]
    return max([len(window) for window in windows], default=0)


@always
def within_limit():
    """No one-second interval admits more requests than the limit"""
    return peak() <= LIMIT


@always
def no_double_burst():
    """No one-second interval admits twice the limit"""
    return peak() < 2 * LIMIT


@always
def no_lockout():
    """A counter left over from an earlier window never rejects a request"""
    return not redis.locked_out


def admissions(until):
    """When requests were admitted, including those still on their way to the service"""
    arrived = list(service.admitted.values())
    pending = [at for at in redis.log if at <= until]
    for at in arrived:
        if at in pending:
            pending.remove(at)
    return arrived + pending


def tokens_at(time):
    """What the script would find in the bucket"""
    earned = max(ms(0), time - redis.refilled_at) * TOKEN // INTERVAL
    return min(LIMIT * TOKEN, redis.tokens + earned)


if ALGORITHM == "token-bucket":
    show_bucket(tokens_at(now()), LIMIT * TOKEN, unit=TOKEN, title="Token bucket")
elif ALGORITHM == "leaky-bucket":
    show_queue(len([at for at in redis.log if at > now()]), LIMIT, title="Leaky bucket")
show_window(
    admissions(now()),
    WINDOW,
    limit=LIMIT if ALGORITHM.endswith("window") else None,
    start=(redis.epoch or ms(0)) if ALGORITHM == "fixed-window" else None,
    rejected=client.rejected,
    title=ALGORITHM if ALGORITHM.endswith("window") else "Last second",
)
