"""Should a service registry be CP or AP?"""

REGISTRY = param("eureka", "zookeeper")  # AP or CP
SELF_PRESERVATION = param(True)  # Eureka: stop evicting when renewals drop
LEASE = param(seconds(90))  # Eureka: the lease duration
SESSION = param(seconds(40))  # ZooKeeper: the session timeout
MISTAKE = param("none", "no-cache", "no-retry")  # A bug in the consumer

AP = REGISTRY == "eureka"
HEARTBEAT = seconds(30) if AP else max(SESSION // 3, seconds(1))
EVICTION_INTERVAL = seconds(60)  # Eureka
RENEWALS_PER_INTERVAL = 2  # Expected from each instance
RENEWAL_PERCENT = 85  # Of the expected renewals, below which eviction stops
SYNC_LIMIT = seconds(10)  # ZooKeeper: syncLimit * tickTime
REQUEST_INTERVAL = seconds(35)  # Between the consumer's requests


class Eureka(Node):
    instances = {}  # Instance -> when its lease expires
    renewals = 0
    preserving = False
    evicted = set()

    def main(self):
        for listed in self.peers.fetch().values():  # Start from the peer's list
            self.instances.update({name: now() + LEASE for name in listed})
        sleep(EVICTION_INTERVAL)  # Instances are still starting in the first minute
        while True:
            self.renewals = 0
            sleep(EVICTION_INTERVAL)
            self.evict()

    def evict(self):
        expected = RENEWALS_PER_INTERVAL * len(self.instances)
        threshold = expected * RENEWAL_PERCENT // 100
        self.preserving = SELF_PRESERVATION and self.renewals <= threshold
        expired = [name for name, end in self.instances.items() if now() > end]
        if expired and not self.preserving:
            del self.instances[expired[0]]  # At most 15% a round, rounded up
            self.evicted.add(expired[0])

    def register(self, instance):
        self.instances[instance] = now() + LEASE
        if sender() not in servers:  # Asynchronous replication: no quorum
            self.peers.register(instance, wait=False)

    def heartbeat(self, instance):
        if instance not in self.instances:
            if sender() in servers:  # Repair a missed registration
                self.register(instance)
            return False
        self.instances[instance] = now() + 2 * LEASE  # A known bug in Lease.renew
        self.renewals += 1
        if sender() not in servers:
            self.peers.heartbeat(instance, wait=False)
        return True

    def fetch(self):
        return sorted(self.instances)


class ZooKeeper(Node):  # `majority` stands for two of three servers, with the leader
    instances = durable([])  # Ephemeral znodes
    serving = False
    heard = set()
    evicted = set()

    def main(self):
        if self == majority:
            self.serving = True  # LEADING
            for instance in self.instances:
                self.track_session(instance, wait=False)
        else:
            while True:
                self.sync_with_leader()

    def sync_with_leader(self):
        known = self.instances if self.serving else None
        try:
            self.instances = servers[0].follow(known, timeout=SYNC_LIMIT)
            self.serving = True  # FOLLOWING
        except Timeout:
            self.serving = False  # syncLimit has passed: LOOKING

    def follow(self, known):
        wait_until(lambda: self.instances != known, timeout=SYNC_LIMIT // 2)
        return self.instances

    def require_quorum(self):
        if not self.serving:
            raise Failed("no quorum")

    def register(self, instance):
        self.require_quorum()
        if self != majority:
            majority.register(instance)  # Every write goes through the leader
        elif not self.heartbeat(instance):
            self.instances = sorted(self.instances + [instance])
            self.track_session(instance, wait=False)

    def heartbeat(self, instance):
        self.require_quorum()
        if self != majority:
            return majority.heartbeat(instance)
        self.heard.add(instance)
        return instance in self.instances

    def track_session(self, instance):
        while wait_until(lambda: instance in self.heard, timeout=SESSION):
            self.heard.discard(instance)
        self.instances.remove(instance)
        self.evicted.add(instance)

    def watch(self, known):
        wait_until(lambda: self.instances != known or not self.serving, timeout=HEARTBEAT)
        self.require_quorum()
        return self.instances if self.instances != known else None


class Provider(Node):
    zone = "A"  # Also its key in the registry; pictures show A as P1 and B as P2
    state = "stopped"
    starts = durable(0)

    def main(self):
        sleep(seconds(1 if self.zone == "A" else 25))
        self.state = "unregistered"
        self.starts += 1
        while True:
            self.announce()
            sleep(HEARTBEAT)

    def announce(self):
        refused = False
        for server in nearest_first[self.zone]:
            try:
                if self.state != "registered" or not server.heartbeat(self.zone):
                    server.register(self.zone)
                    self.state = "registered"
                return
            except Failed:
                refused = True
            except Timeout:
                pass
        if refused and self.state != "registered":
            self.state = "refused"

    def call(self):
        if self.state == "stopped":
            raise Failed("not started")


class Consumer(Node):  # In zone B
    cache = []
    calling = None
    failed = 0

    def main(self):
        self.send_requests(wait=False)
        sleep(seconds(2))
        while True:
            if not self.refresh() or AP:  # Eureka is polled; ZooKeeper notifies
                sleep(HEARTBEAT)

    def refresh(self):
        for server in nearest_first["B"]:
            try:
                listed = self.look_up(server)
            except (Timeout, Failed):
                continue
            if listed is not None and listed != self.cache:
                self.cache = listed
            return True
        if MISTAKE == "no-cache":
            self.cache = []
        return False

    def look_up(self, server):
        if AP:
            return server.fetch()
        return server.watch(self.cache, timeout=2 * HEARTBEAT)

    def send_requests(self):
        wait_until(lambda: self.cache)  # Take no traffic before the first lookup
        while True:
            sleep(REQUEST_INTERVAL)
            if not self.call_any():
                self.failed += 1
            self.calling = None

    def call_any(self):
        instances = self.cache[:1] if MISTAKE == "no-retry" else self.cache
        for instance in instances:
            self.calling = pa if instance == "A" else pb
            responses = [self.calling].call()  # Empty if the call fails
            if responses:
                return True
        return False


pa = Provider(zone="A")
servers = many(Eureka, 2) if AP else many(ZooKeeper, 2)  # In zones A and B
pb = Provider(zone="B")
c = Consumer()
majority = servers[0]
nearest_first = {"A": list(servers), "B": list(reversed(servers))}


@always
def accepts_registrations():
    """The registry never refuses a new instance"""
    return pa.state != "refused" and pb.state != "refused"


@always
def requests_succeed():
    """Every request succeeds, with a retry if necessary"""
    return c.failed == 0


@always
def no_stale_instance():
    """The consumer never calls a crashed instance"""
    return c.calling is None or c.calling.state != "stopped"


@always
def no_false_eviction():
    """An instance that never crashed is not evicted"""
    running = [provider for provider in [pa, pb] if provider.state != "stopped"]
    healthy = {provider.zone for provider in running if provider.starts == 1}
    return all(healthy.isdisjoint(server.evicted) for server in servers)
