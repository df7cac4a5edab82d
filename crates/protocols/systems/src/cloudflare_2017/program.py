"""Can a leap second break a DNS server that measures round-trip times?"""

RESET_NEGATIVE = param(False)  # Fix: forget the measurements if time went backwards
DEFAULT_RTT = 10  # In milliseconds, like every round-trip time (RTT) here.


class Client(Node):
    resolved = 0
    failed = 0

    def main(self):
        # The first two queries overlap, as they do on a busy server.
        for gap, host in [(1, "www"), (2, "api"), (10, "blog"), (10, "shop")]:
            sleep(ms(gap))
            self.ask(host, wait=False)

    def ask(self, host):
        try:
            rrdns.query(host)
            self.resolved += 1
        except (Timeout, Failed):
            self.failed += 1


class Rrdns(Node):
    samples = [DEFAULT_RTT] * 3
    panics = 0

    def query(self, host):
        upstream = self.select_upstream()
        start = now()  # The wall clock, which is not monotonic.
        address = upstream.resolve(host)
        rtt = (now() - start) // ms(1)
        self.samples = self.samples[1:] + [rtt]
        return address

    def smoothed_rtt(self):
        # The median: one negative sample is not enough to make it negative.
        return sorted(self.samples)[1]

    def select_upstream(self):
        if RESET_NEGATIVE and self.smoothed_rtt() < 0:
            self.samples = [DEFAULT_RTT] * 3
        # Weighted selection calls Go's rand.Int63n, which panics on a negative
        # argument. The panic is recovered, but no lookup adds a new sample.
        if self.smoothed_rtt() < 0:
            self.panics += 1
            raise Failed("panic")
        return resolver


class Resolver(Node):
    def resolve(self, host):
        sleep(ms(3))
        return "192.0.2.1"


client = Client()
rrdns = Rrdns()
resolver = Resolver()


@always
def no_panic():
    """Selecting a resolver never panics"""
    return rrdns.panics == 0
