"""Should a Kafka consumer commit its offset before or after processing?"""

COMMIT = param("after", "before")  # When to call commitSync(), relative to processing
IDEMPOTENT = param(False)  # Skip a message whose ID was already processed
WORK = param(seconds(2))  # The time to process one message
MAX_POLL_RECORDS = param(500, range(1, 10001))  # max.poll.records
MAX_POLL_INTERVAL = param(seconds(300))  # max.poll.interval.ms
SESSION_TIMEOUT = param(seconds(45))  # session.timeout.ms
MISTAKE = param("none", "ids-in-memory")  # A deliberate mistake
LOG = ["m1", "m2"]  # The topic's only partition
HEARTBEAT = seconds(15)


class Broker(Node):  # The partition's leader, and the group coordinator
    committed = durable(0)  # The offset of the next message to process
    members = durable([])  # (consumer, ID); the oldest member owns the partition
    heard = set()

    def main(self):
        for member in self.members:
            self.watch(member, wait=False)

    def join_group(self, member):
        if member not in self.members:
            self.members.append(member)
            self.watch(member, wait=False)
        return self.members[0] == member

    def watch(self, member):
        while wait_until(lambda: member in self.heard, timeout=SESSION_TIMEOUT):
            self.heard.discard(member)
        self.leave_group(member)

    def leave_group(self, member):
        if member in self.members:
            self.members.remove(member)  # Rebalance: the next member takes over

    def heartbeat(self, member):
        self.require_member(member)
        self.heard.add(member)
        return self.members[0] == member

    def offset_fetch(self):
        return self.committed

    def fetch(self, offset):
        return LOG[offset:offset + MAX_POLL_RECORDS]

    def offset_commit(self, member, offset):
        self.require_member(member)
        if offset > self.committed:  # A real connection would not reorder commits
            self.committed = offset

    def require_member(self, member):
        if member not in self.members:
            raise Failed("UnknownMemberId")


class Consumer(Node):
    member = None
    assigned = False
    position = None  # The offset of the next message to fetch
    batch = []  # Fetched, but not processed yet
    ids = set()  # Used only by the mistake

    def main(self):
        sleep(ms(100) * self.number)
        while True:
            try:
                if not self.member:
                    self.join_as((self, unique()))
                wait_until(lambda: self.assigned or not self.member)
                self.consume(self.member)
            except Timeout:
                sleep(seconds(5))
            except Failed:  # CommitFailedException: rejoin the group
                self.member, self.assigned, self.batch = None, False, []
                sleep(seconds(5))

    def join_as(self, member):
        while not self.member:
            try:
                owns = broker.join_group(member)
                self.member, self.assigned = member, owns
            except Timeout:
                sleep(seconds(5))
        self.send_heartbeats(member, wait=False)

    def consume(self, member):
        if self.assigned:
            committed = broker.offset_fetch()
            self.position = committed
        while self.assigned and self.position < len(LOG):
            records = broker.fetch(self.position)  # poll()
            self.batch = list(records)
            self.position += len(records)
            self.watch_poll_interval(member, wait=False)
            if COMMIT == "before":
                self.commit_sync()
            for message in records:
                self.process(message, member)
                self.batch.remove(message)
            if COMMIT == "after":
                self.commit_sync()
        wait_until(lambda: not self.member)

    def process(self, message, member):
        in_memory = IDEMPOTENT and MISTAKE == "ids-in-memory"
        if in_memory:
            if message in self.ids:
                return
            self.ids.add(message)
        sleep(WORK)
        while True:
            try:
                return db.insert_row(message, member, IDEMPOTENT and not in_memory)
            except Timeout:
                sleep(seconds(5))

    def commit_sync(self):
        while self.member:
            try:
                return broker.offset_commit(self.member, self.position)
            except Timeout:
                sleep(seconds(5))
        raise Failed("CommitFailedException")

    # The heartbeat thread runs these two, however long processing takes
    def send_heartbeats(self, member):
        while not wait_until(lambda: self.member != member, timeout=HEARTBEAT):
            try:
                owns = broker.heartbeat(member)
                if owns and self.member == member and not self.assigned:
                    self.assigned = True
            except Timeout:
                pass
            except Failed:
                self.forget(member)

    def watch_poll_interval(self, member):
        if not wait_until(lambda: not self.batch, timeout=MAX_POLL_INTERVAL):
            broker.leave_group(member, wait=False)
            self.forget(member)

    def forget(self, member):
        if self.member == member:
            self.member, self.assigned = None, False


class Store(Node):
    rows = durable([])  # One for each time that a message took effect
    requests = durable([])  # Ignoring retries leaves only Kafka's own duplicates

    def insert_row(self, message, member, unique_key):
        if (message, member) not in self.requests:
            if unique_key and message in self.rows:
                return "duplicate"
            self.requests.append((message, member))
            self.rows.append(message)


broker, consumers, db = Broker(), many(Consumer, 2), Store()


def skipped():  # The group has moved past them, and no consumer still holds them
    position = min(broker.committed, max(c.position or 0 for c in consumers))
    held = [message for consumer in consumers for message in consumer.batch]
    return [message for message in LOG[:position] if message not in db.rows + held]


def repeated():
    return [message for message in LOG if db.rows.count(message) > 1]


@always
def no_loss():
    """No message is skipped"""
    return not skipped()


@always
def no_duplicates():
    """No message takes effect twice"""
    return not repeated()


@eventually
def catches_up():
    """The committed offset reaches the log end"""
    return broker.committed == len(LOG)
