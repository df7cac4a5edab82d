"""Can Kafka lose a message that it has acknowledged?"""

ACKS = param("all", "1", "0")  # Wait for the whole ISR, the leader, or nothing
REPLICAS = param(3, range(2, 6))  # The replication factor
MIN_ISR = param(1, range(1, 6))  # min.insync.replicas
UNCLEAN = param(False)  # unclean.leader.election.enable
MAX_LAG = param(seconds(30))  # replica.lag.time.max.ms
CONSUMER = param(False)  # Add a consumer
MISTAKE = param("none", "read-past-hw")  # A deliberate mistake

MESSAGES = ["m1", "m2"]
IDS = set(range(1, REPLICAS + 1))
FIRST_STATE = {"version": 0, "epoch": 0, "leader": 1, "isr": IDS}
HEARTBEAT = seconds(2)  # broker.heartbeat.interval.ms
SESSION = seconds(9)  # broker.session.timeout.ms
MAX_WAIT = seconds(10)  # How long a broker holds a request
TIMEOUT = seconds(11)  # How long its sender waits
BACKOFF = seconds(1)


class Producer(Node):
    sent = durable([])  # The sends that succeeded
    leader = 1

    def main(self):
        for message in MESSAGES[len(self.sent):]:
            while message not in self.sent:
                sleep(BACKOFF)
                self.send(message)
            sleep(seconds(10))

    def send(self, message):
        try:
            self.leader = self.leader or controller.metadata()
            NODE[self.leader].produce(message, wait=ACKS != "0", timeout=TIMEOUT)
            self.sent.append(message)
        except (Timeout, Failed):
            self.leader = None  # Look it up again, and retry


class Consumer(Node):
    seen = durable([])
    leader = 1

    def main(self):
        while len(self.seen) < len(MESSAGES):
            try:
                self.leader = self.leader or controller.metadata()
                self.seen += NODE[self.leader].poll(len(self.seen), timeout=TIMEOUT)
            except (Timeout, Failed):
                self.leader = None
                sleep(BACKOFF)


class Broker(Node):
    log = durable([])  # (leader epoch, message)
    hw = durable(0)  # High watermark: the offsets below it are committed
    state = durable(FIRST_STATE)
    proposed = durable(set())  # A larger ISR, not yet confirmed: the HW waits for it
    wiped = durable(None)  # Once the disk has failed, the messages that were on it
    leo = {}  # Each follower's log end offset
    latest = {}  # Each sender's newest request, which ends its older ones

    def main(self):
        self.follow(self.state["epoch"], self.state["leader"], wait=False)
        self.shrink_isr(wait=False)
        sleep(HEARTBEAT)
        while self.wiped is None:
            controller.heartbeat(self.state["version"], wait=False)
            sleep(HEARTBEAT)

    @action
    def lose_disk(self):  # A broker without a disk stops serving and fetching
        if self.wiped is None:
            self.wiped = self.messages()
            self.log = []
            self.hw = 0

    def produce(self, message):
        epoch = self.require_leader(self.state["epoch"])
        if ACKS == "all" and len(self.state["isr"]) < MIN_ISR:
            raise Failed("NotEnoughReplicas")
        if message > max(self.messages(), default=""):  # Not a retry
            self.log.append((epoch, message))
            self.advance_hw()
        if ACKS == "all":
            replicated = self.hold(epoch, len(self.log), committed=True)
            if message not in replicated:
                raise Failed("RequestTimedOut")

    def fetch(self, epoch, offset, last_epoch):
        self.require_leader(epoch)
        if offset > len(self.log) or (offset and self.log[offset - 1][0] != last_epoch):
            return None, 0  # The follower's log has diverged
        follower = sender().number
        self.leo[follower] = max(offset, self.leo.get(follower, 0))
        self.expand_isr(follower, epoch, offset)
        self.advance_hw()
        self.hold(epoch, offset + 1, committed=False)
        return self.log[offset:], self.hw

    def expand_isr(self, follower, epoch, offset):
        epoch_start = sum(written < epoch for written, _ in self.log)
        if follower not in self.state["isr"] and offset >= max(self.hw, epoch_start):
            self.proposed |= self.state["isr"] | {follower}
            controller.alter_partition(self.state, self.proposed, wait=False)

    def poll(self, offset):
        committed = MISTAKE != "read-past-hw"  # Consumers read only below the HW
        return self.hold(self.state["epoch"], offset + 1, committed)[offset:]

    def hold(self, epoch, end, committed):  # Until the HW, or the log, reaches `end`
        request = unique()
        self.latest[sender()] = request
        wait_until(
            lambda: self.end(committed) >= end or self.latest[sender()] != request,
            timeout=MAX_WAIT,
        )
        self.require_leader(epoch)
        return self.messages()[:self.end(committed)]

    def end(self, committed):
        return self.hw if committed else len(self.log)

    def advance_hw(self):
        if self.leads() and len(self.state["isr"]) >= MIN_ISR:
            while self.hw < len(self.log) and not self.behind(self.hw + 1):
                self.hw += 1

    def shrink_isr(self):
        while wait_until(lambda: self.behind(len(self.log))):
            end = len(self.log)
            if not wait_until(lambda: not self.behind(end), timeout=MAX_LAG):
                in_sync = self.state["isr"] - self.behind(end)
                controller.alter_partition(self.state, in_sync, wait=False)

    def follow(self, epoch, leader):
        while self.serves(epoch) and leader not in (None, self.number):
            try:
                self.fetch_from(NODE[leader], epoch)
            except (Timeout, Failed):
                sleep(BACKOFF)

    def fetch_from(self, leader, epoch):
        last_epoch = self.log[-1][0] if self.log else None
        records, hw = leader.fetch(epoch, len(self.log), last_epoch, timeout=TIMEOUT)
        if not self.serves(epoch):
            return
        if records is None:
            self.log.pop()  # Truncate, until the logs agree
        elif records:
            self.log.extend(records)
        self.hw = min(max(self.hw, hw), len(self.log))

    def leader_and_isr(self, state):
        if state["version"] > self.state["version"]:
            is_new_epoch = state["epoch"] > self.state["epoch"]
            self.state = state
            self.proposed = set()
            if is_new_epoch:
                self.leo = {}
                self.follow(state["epoch"], state["leader"], wait=False)
            self.advance_hw()

    def behind(self, offset):  # The in-sync followers that have not reached it
        if not self.leads():
            return set()
        followers = (self.state["isr"] | self.proposed) - {self.number}
        return {number for number in followers if self.leo.get(number, 0) < offset}

    def require_leader(self, epoch):
        if not self.leads() or epoch != self.state["epoch"]:
            raise Failed("NotLeaderOrFollower")
        return epoch

    def serves(self, epoch):
        return self.state["epoch"] == epoch and self.wiped is None

    def leads(self, epoch=0):
        elected = self.state["leader"] == self.number and self.state["epoch"] >= epoch
        return elected and self.wiped is None

    def messages(self):
        return [message for _, message in self.log]


class Controller(Node):
    state = durable(FIRST_STATE)
    alive = durable(IDS)
    heard = set()

    def main(self):
        for broker in IDS:
            self.watch(broker, wait=False)

    def watch(self, broker):
        while True:
            self.heard.discard(broker)
            up = wait_until(lambda: broker in self.heard, timeout=SESSION)
            if up != (broker in self.alive):
                self.alive = self.alive | {broker} if up else self.alive - {broker}
                self.alter_partition(self.state, self.state["isr"])

    def heartbeat(self, version):
        self.heard.add(sender().number)
        if version < self.state["version"]:
            sender().leader_and_isr(self.state, wait=False)

    def alter_partition(self, known, isr):
        if known == self.state:  # Ignore a proposal based on stale metadata
            if UNCLEAN and self.alive and not isr & self.alive:
                isr = {min(self.alive)}
            self.state["isr"] = isr & self.alive or isr  # The ISR is never empty
            if self.state["leader"] not in self.alive:
                self.state["leader"] = min(isr & self.alive, default=None)
                self.state["epoch"] += 1
            self.state["version"] += 1
            brokers.leader_and_isr(self.state, wait=False)

    def metadata(self):
        return self.state["leader"] or min(self.state["isr"])


producer = Producer()
consumers = many(Consumer, int(CONSUMER))
brokers = many(Broker, REPLICAS)
controller = Controller()
assume(actions=0)  # Losing a disk counts as a fault
NODE = {i: brokers[i - 1] for i in sorted(IDS)}


def lost(messages):  # Missing from the elected leader's log, or from every log
    if controller.state["leader"]:
        epoch = controller.state["epoch"]
        logs = [broker.messages() for broker in brokers if broker.leads(epoch)]
    else:
        logs = [[message for broker in brokers for message in broker.messages()]]
    return [message for message in messages for log in logs if message not in log]


@always
def no_loss():  # With acks=0, a message that has not arrived may still be in flight
    """No acknowledged message is lost"""
    arrived = max([broker.log[-1][1] for broker in brokers if broker.log], default="")
    return all(ACKS == "0" and message > arrived for message in lost(producer.sent))


@always
def two_replicas():
    """acks=all writes have at least 2 replicas"""
    written = [broker.wiped or broker.messages() for broker in brokers]
    counts = [sum(message in log for log in written) for message in producer.sent]
    return ACKS != "all" or all(count >= 2 for count in counts)


@always
def reads_survive():
    """No consumed message disappears"""
    return not any(lost(consumer.seen) for consumer in consumers)
