"""Can an empty cache node overload the database so that it never refills?"""

SHARD_BY_CHANNEL = param(False)  # Fix: read from a table that is sharded by channel
CHANNELS = set(range(12))  # The group DMs whose members the booting clients need.
SHARDS = 4
QUERY_TIME = ms(100)  # So a shard can serve ten queries a second.


class Webapp(Node):
    route = durable(0)  # Mcrouter's configuration: the cache node to use.
    misses = 0
    timeouts = 0  # In a row.

    def main(self):
        for batch in range(5):
            sleep(seconds(1))
            self.boot_clients(wait=False)

    def boot_clients(self):
        missing = CHANNELS - caches[self.route].get(CHANNELS)
        self.misses = len(missing)
        if missing:
            try:
                rows = vitess.select(missing, timeout=ms(800))
            except Timeout:
                # There is nothing to cache, so the next batch misses too.
                self.timeouts += 1
                return
            caches[self.route].fill(rows, wait=False)
        self.timeouts = 0

    def configure(self, route):
        self.route = route


class Memcached(Node):
    keys = set()
    started = durable(False)

    def main(self):
        if self.started:
            self.restart_agent()  # A reboot restarts the Consul agent too.
        elif self.number == 1:
            self.keys = set(CHANNELS)  # The run begins with a warm cache.
        self.started = True

    def get(self, channels):
        return self.keys & channels

    def fill(self, rows):
        self.keys.update(rows)

    def flush(self):
        self.keys.clear()

    @action
    def restart_agent(self):
        # Memcached is healthy, but it leaves Consul's catalog, which Mcrib watches.
        mcrib.deregister(wait=False)


class Mcrib(Node):
    active = durable(0)

    def deregister(self):
        if sender() == caches[self.active]:
            spare = 1 - self.active
            caches[spare].flush()  # It may hold stale data from an earlier turn.
            self.active = spare
            webapp.configure(spare, wait=False)


class Vitess(Node):
    pending = 0  # Unfinished queries on each shard.
    busy = False

    def select(self, channels):
        # If the table is sharded by user, each channel needs a scatter query.
        fan_out = 1 if SHARD_BY_CHANNEL else SHARDS
        per_shard = len(channels) * fan_out // SHARDS
        self.pending += per_shard
        wait_until(lambda: not self.busy)
        self.busy = True
        sleep(QUERY_TIME * per_shard)  # A batch's queries all finish together.
        self.busy = False
        self.pending -= per_shard
        return channels


mcrib = Mcrib()
caches = many(Memcached, 2)
webapp = Webapp()
vitess = Vitess()
assume(actions=0)  # Restarting an agent counts as a fault


@always
def cache_refills():
    """Refilling the cache never times out three times in a row"""
    return webapp.timeouts < 3
