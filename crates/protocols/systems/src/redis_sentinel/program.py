"""Can a Sentinel failover lose acknowledged writes?"""

QUORUM = param(2, range(1, 4))  # Sentinels that must agree on ODOWN
DOWN_AFTER = param(seconds(30))  # down-after-milliseconds
REPLICAS = param(1, range(1, 3))  # Replicas of the primary
MIN_REPLICAS = param(0, range(0, 3))  # min-replicas-to-write
MAX_LAG = param(10, range(5, 864001))  # min-replicas-max-lag, in seconds
WAIT = param(0, range(0, 3))  # WAIT for this many replicas after each SET
MISTAKE = param("none", "no-majority")  # Let the quorum alone elect a leader

MAJORITY = 2  # Of all three Sentinels, reachable or not
VOTES_NEEDED = QUORUM if MISTAKE == "no-majority" else max(QUORUM, MAJORITY)
FAILOVER_TIMEOUT = seconds(30)  # Scaled down from 3 minutes
PING_PERIOD = seconds(10)  # 1 s in Redis
ACK_PERIOD = seconds(4)  # 1 s in Redis
CLIENT_TIMEOUT = ms(100)
WAIT_TIMEOUT = seconds(1)


class Client(Node):
    todo = durable(["a", "b", "c", "d", "e"])
    acked = durable([])
    pending = None

    def main(self):
        primary = None
        sleep(seconds(5))
        while self.todo:
            self.pending = self.todo.pop(0)
            try:
                primary = primary or self.discover()
                self.set_key(primary, self.pending)
                self.acked.append(self.pending)
            except (Timeout, Failed):
                primary = None  # Ask a Sentinel again
            self.pending = None
            sleep(seconds(10))

    def set_key(self, primary, key):
        primary.write(key, timeout=CLIENT_TIMEOUT)
        if WAIT:
            count = primary.await_replicas(key, timeout=WAIT_TIMEOUT + CLIENT_TIMEOUT)
            if count < WAIT:
                raise Failed("too few replicas")  # The SET is not undone

    def discover(self):
        for sentinel in sentinels:
            try:
                return sentinel.get_master_addr(timeout=CLIENT_TIMEOUT)
            except Timeout:
                continue
        raise Failed("no Sentinel")


class Server(Node):
    role = durable("replica")
    source = durable(0)  # On a replica, the index of the server that it follows
    data = durable([])
    running = False
    heard = set()  # Replicas whose latest ACK has not been counted yet
    good_replicas = set()  # Those with an ACK within min-replicas-max-lag
    confirmed = {}  # For WAIT: the keys that each replica has acknowledged

    def main(self):
        self.running = True
        self.replicate(wait=False)
        if MIN_REPLICAS:
            for replica in others(self):
                self.track_lag(replica, wait=False)

    def track_lag(self, replica):
        while wait_until(lambda: replica in self.heard):
            self.heard.remove(replica)
            self.good_replicas.add(replica)
            if not wait_until(lambda: replica in self.heard, timeout=seconds(MAX_LAG)):
                self.good_replicas.remove(replica)

    def write(self, key):
        if self.role == "replica":
            raise Failed("READONLY")
        if len(self.good_replicas) < MIN_REPLICAS:
            raise Failed("NOREPLICAS")
        self.data = sorted(set(self.data) | {key})  # No wait for a replica

    def await_replicas(self, key):  # WAIT
        wait_until(lambda: self.replicas_with(key) >= WAIT, timeout=WAIT_TIMEOUT)
        return self.replicas_with(key)

    def replicas_with(self, key):
        return sum(key in keys for keys in self.confirmed.values())

    def replicate(self):
        while wait_until(lambda: self.role == "replica"):
            primary = servers[self.source]
            try:
                data = primary.ack(self.data, timeout=ACK_PERIOD + seconds(1))
            except Timeout:
                continue
            if data is not None and self.follows() == primary:
                self.data = data  # Diverged writes are discarded, never merged

    def ack(self, data):
        # A long poll stands in for REPLCONF ACK and the replication stream.
        self.heard.add(sender())
        if WAIT:
            self.confirmed[sender()] = data
        wait_until(lambda: is_primary(self) and self.data != data, timeout=ACK_PERIOD)
        if is_primary(self) and self.data != data:
            return self.data

    def ping(self):
        return self.follows() or self  # Redis reports its primary in INFO

    def offset(self):
        return len(self.data)  # Also in INFO

    def replicaof(self, primary):
        self.role = "replica" if primary else "primary"
        if primary:
            self.source = servers.index(primary)

    def follows(self):
        return servers[self.source] if self.role == "replica" else None


class Sentinel(Node):
    config = durable((0, 0))  # The configuration epoch and the primary's index
    epoch = durable(0)
    reports = {}  # Each server that responded, and which server it takes for the primary
    ping_pending = False
    down = None  # None, "SDOWN" or "ODOWN"
    votes = 0
    leader = False
    backoff = 0  # The epoch of a recent vote, which delays its own election

    def main(self):
        self.watch(wait=False)
        sleep(seconds(self.number))  # Staggered, which avoids split votes
        while True:
            self.poll(wait=False)
            sleep(PING_PERIOD)

    def poll(self):
        if self.config[0] > 0:
            self.peers.hello(self.config, wait=False)
        self.ping_pending = True
        before = self.reports
        self.reports = servers.ping(timeout=ms(500))
        primary = self.get_master_addr()
        if self.reports.get(primary) == primary:
            self.ping_pending = False
            self.down = None
            # Wait for a second report, in case a newer hello is on its way.
            if before == self.reports:
                for server in self.misconfigured():
                    server.replicaof(primary, wait=False)  # Demote or redirect it

    def misconfigured(self):
        primary = self.get_master_addr()
        return [server for server in self.reports if self.reports[server] != primary]

    def watch(self):
        while wait_until(lambda: self.ping_pending):
            timeout = PING_PERIOD if self.down else DOWN_AFTER
            if not wait_until(lambda: not self.ping_pending, timeout=timeout):
                self.suspect(self.get_master_addr())

    def suspect(self, primary):
        self.down = self.down or "SDOWN"
        opinions = self.peers.is_master_down(primary, timeout=ms(200))
        if self.down and 1 + sum(opinions.values()) >= QUORUM:
            self.down = "ODOWN"
            if not self.backoff:
                self.failover(primary, wait=False)
        elif self.down:
            self.down = "SDOWN"

    def is_master_down(self, primary):
        return primary == self.get_master_addr() and self.down is not None

    def failover(self, old):
        epoch = self.epoch + 1
        self.vote(epoch)
        self.votes = 1 + sum(self.peers.vote(epoch, timeout=ms(200)).values())
        self.leader = self.votes >= VOTES_NEEDED
        candidates = [server for server in others(old) if server in self.reports]
        if self.leader and self.down and candidates:
            self.promote(self.select(candidates), candidates, epoch)

    def select(self, candidates):  # The most up-to-date replica that it can reach
        if len(candidates) == 1:
            return candidates[0]
        offsets = candidates.offset(timeout=ms(200))
        return max(candidates, key=lambda server: offsets.get(server, -1))

    def promote(self, replica, candidates, epoch):
        replica.replicaof(None)
        self.hello((epoch, servers.index(replica)))
        self.peers.hello(self.config, wait=False)
        for server in candidates:
            if server != replica:
                server.replicaof(replica, wait=False)

    def vote(self, epoch):
        if epoch <= self.epoch:
            return False  # One vote per epoch: first come, first served
        self.epoch = epoch
        self.votes = 0
        self.leader = False
        self.backoff = epoch
        self.back_off(epoch, wait=False)
        return True

    def back_off(self, epoch):
        if not wait_until(lambda: self.backoff != epoch, timeout=2 * FAILOVER_TIMEOUT):
            self.backoff = 0

    def hello(self, config):
        if config[0] > self.config[0]:  # The last failover wins
            self.config = config
            self.epoch = max(self.epoch, config[0])
            self.ping_pending = False
            self.down = None
            self.backoff = 0

    def get_master_addr(self):
        return servers[self.config[1]]


client = Client()
redis1 = Server(role="primary")
redis2 = Server()
redis3 = Server() if REPLICAS == 2 else None
servers = [redis1, redis2, redis3][:1 + REPLICAS]
sentinels = many(Sentinel, 3)


def others(server):
    return [other for other in servers if other != server]


def is_primary(server):
    return server.running and server.role == "primary"


def writable(server):
    return is_primary(server) and len(server.good_replicas) >= MIN_REPLICAS


def current():  # The primary of the newest configuration
    epoch, index = max(sentinel.config for sentinel in sentinels)
    return servers[index]


def lost():
    return [key for key in client.acked if key not in current().data]


def stale_writers():  # Servers that have the pending write although the primary doesn't
    if client.pending in current().data:
        return []
    return [server for server in others(current()) if client.pending in server.data]


@always
def no_lost_write():
    """The current primary has every acknowledged write"""
    return not lost()


@always
def no_split_brain():
    """A replaced primary accepts no writes"""
    return not stale_writers()


@always
def majority():
    """Every leader has the votes of a majority"""
    return all(sentinel.votes >= MAJORITY for sentinel in sentinels if sentinel.leader)


@eventually
def available():
    """The current primary accepts writes"""
    return writable(current())
