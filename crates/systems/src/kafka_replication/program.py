"""Can Kafka lose a message that it has acknowledged?"""

ACKS = param("all", "1", "0")  # Wait for the whole ISR, the leader, or nothing
REPLICAS = param(3, range(2, 4))  # The replication factor
MIN_ISR = param(1, range(1, 3))  # min.insync.replicas
UNCLEAN = param(False)  # unclean.leader.election.enable
MAX_LAG = param(seconds(30))  # replica.lag.time.max.ms
CONSUMER = param(False)  # Add a consumer
MISTAKE = param("none", "read-past-hw")  # A deliberate mistake
MESSAGES, IDS = ["m1", "m2"], set(range(1, REPLICAS + 1))
SESSION, WAIT, LIMIT = seconds(9), seconds(10), seconds(11)  # Three timeouts

class Producer(Node):
    sent = durable([])  # The sends that succeeded
    leader = 1

    def main(self):
        for message in MESSAGES[len(self.sent):]:
            while message not in self.sent:
                sleep(seconds(1))
                try:
                    self.leader = self.leader or controller.metadata()
                    NODE[self.leader].produce(message, wait=ACKS != "0", timeout=LIMIT)
                    self.sent.append(message)
                except (Timeout, Failed):
                    self.leader = None  # Look it up again, and retry
            sleep(seconds(10))

class Consumer(Node):
    seen = durable([])
    leader = 1

    def main(self):
        while len(self.seen) < len(MESSAGES):
            try:
                self.leader = self.leader or controller.metadata()
                self.seen += NODE[self.leader].poll(len(self.seen), timeout=LIMIT)
            except (Timeout, Failed):
                self.leader = None
                sleep(seconds(1))

class Broker(Node):
    log = durable([])  # (leader epoch, message)
    hw = durable(0)  # High watermark: the offsets below it are committed
    state = durable({"version": 0, "epoch": 0, "leader": 1, "isr": IDS})
    proposed = durable(set())  # A larger ISR, not yet confirmed: the HW waits for it
    wiped = durable(None)  # Once the disk has failed, the messages that were on it
    leo = {}  # Each follower's log end offset
    latest = {}  # Each sender's newest request, which ends its older ones

    def main(self):
        self.follow(self.state["epoch"], self.state["leader"], wait=False)
        self.shrink_isr(wait=False)
        sleep(seconds(2))
        while self.wiped is None:
            controller.heartbeat(self.state["version"], wait=False)
            sleep(seconds(2))

    @action
    def lose_disk(self):  # A broker without a disk stops serving and fetching
        if self.wiped is None:
            self.wiped, self.log, self.hw = self.messages(), [], 0

    def produce(self, message):
        epoch = self.require_leader(self.state["epoch"])
        if ACKS == "all" and len(self.state["isr"]) < MIN_ISR:
            raise Failed("NotEnoughReplicas")
        if message > max(self.messages(), default=""):  # Not a retry
            self.log.append((epoch, message))
            self.advance_hw()
        if ACKS == "all" and message not in self.hold(epoch, len(self.log), True):
            raise Failed("RequestTimedOut")

    def fetch(self, epoch, offset, last_epoch):
        self.require_leader(epoch)
        if offset > len(self.log) or (offset and self.log[offset - 1][0] != last_epoch):
            return None, 0  # The follower's log has diverged
        follower = sender().number
        self.leo[follower] = max(offset, self.leo.get(follower, 0))
        epoch_start = sum(written < epoch for written, _ in self.log)
        if follower not in self.state["isr"] and offset >= max(self.hw, epoch_start):
            self.proposed |= self.state["isr"] | {follower}
            controller.alter_partition(self.state, self.proposed, wait=False)
        self.advance_hw()
        self.hold(epoch, offset + 1, committed=False)
        return self.log[offset:], self.hw

    def poll(self, offset):
        committed = MISTAKE != "read-past-hw"  # Consumers read only below the HW
        return self.hold(self.state["epoch"], offset + 1, committed)[offset:]

    def hold(self, epoch, end, committed):  # Until the HW, or the log, reaches `end`
        request = self.latest[sender()] = unique()
        wait_until(lambda: (self.hw if committed else len(self.log)) >= end
                   or self.latest[sender()] != request, timeout=WAIT)
        self.require_leader(epoch)
        return self.messages()[:self.hw] if committed else self.messages()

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
            source, last = NODE[leader], self.log[-1][0] if self.log else None
            try:
                records, hw = source.fetch(epoch, len(self.log), last, timeout=LIMIT)
                if not self.serves(epoch):
                    return
                if records is None:
                    self.log.pop()
                elif records:
                    self.log.extend(records)
                self.hw = min(max(self.hw, hw), len(self.log))
            except (Timeout, Failed):
                sleep(seconds(1))

    def leader_and_isr(self, state):
        if state["version"] > self.state["version"]:
            old, self.state, self.proposed = self.state, state, set()
            if state["epoch"] > old["epoch"]:
                self.leo = {}
                self.follow(state["epoch"], state["leader"], wait=False)
            self.advance_hw()

    def behind(self, offset):
        followers = (self.state["isr"] | self.proposed) - {self.number}
        return {f for f in followers if self.leads() and self.leo.get(f, 0) < offset}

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
    state = durable({"version": 0, "epoch": 0, "leader": 1, "isr": IDS})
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

producer, consumers = Producer(), many(Consumer, int(CONSUMER))
brokers, controller = many(Broker, REPLICAS), Controller()
NODE = {i: brokers[i - 1] for i in IDS}

def lost(messages):  # Missing from the elected leader's log, or from every log
    logs = [b.messages() for b in brokers if b.leads(controller.state["epoch"])]
    if not controller.state["leader"]:
        logs = [[message for broker in brokers for message in broker.messages()]]
    return [m for m in messages for log in logs if m not in log]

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
