"""Does ZooKeeper keep every committed write when its leader fails?"""

SYNC_LIMIT = param(5, range(2, 1001))  # Ticks of silence before a new election
MISTAKE = param("none", "no-quorum", "no-trunc")  # A deliberate bug

TICK = seconds(2)  # tickTime
TIMEOUT = SYNC_LIMIT * TICK
FINALIZE_WAIT = ms(200)  # How long an election waits for a better vote
QUORUM = 2
NO_ZXID = (0, 0)


class Server(Node):  # One of three, so the leader and any follower are a quorum
    log = durable({})  # zxid -> value of x; a zxid is (epoch, counter)
    accepted_epoch = durable(0)
    current_epoch = durable(0)
    committed = NO_ZXID
    leader = None  # None while LOOKING
    phase = "election"
    round = 0
    votes = {}
    heard = False  # From the leader or, on the leader, from a follower
    followers = {}  # follower -> connection
    packets = {}  # connection -> number of packets from the leader

    def main(self):
        while True:
            self.elect()
            if self.leader != self:
                self.connect()
            while wait_until(lambda: self.heard, timeout=TIMEOUT):
                self.heard = False
            self.shut_down()

    def connect(self):
        conn = (self, unique())
        self.packets[conn] = 0
        self.leader.followerinfo(self.accepted_epoch, conn, wait=False)

    def shut_down(self):  # Back to LOOKING
        self.leader = None
        self.phase = "election"
        self.followers = {}
        self.packets = {}

    # Election: the highest (epoch, zxid, myid) wins.
    def elect(self):
        self.start_round(self.round + 1)
        backoff = FINALIZE_WAIT
        while self.leader is None:
            vote = self.votes[self]
            self.peers.notification(self.round, vote, wait=False)
            # Wait for a better vote, even if this one already has a quorum.
            wait_until(lambda: self.leader or self.votes[self] != vote, timeout=backoff)
            if self.leader or self.votes[self] != vote:
                backoff = FINALIZE_WAIT
            elif list(self.votes.values()).count(vote) >= QUORUM:
                epoch, zxid, myid = vote
                self.leader = servers[myid - 1]
            else:
                backoff = min(2 * backoff, TIMEOUT)

    def start_round(self, round):
        self.round = round
        self.votes = {self: (self.current_epoch, last(self.log), self.number)}

    def notification(self, round, vote, leading=False):
        if self.leader == self and not leading:
            sender().notification(self.round, self.votes[self], True, wait=False)
        elif self.leader is None and leading:
            self.leader = sender()
        elif self.leader is None and round >= self.round:
            if round > self.round:
                self.start_round(round)
            self.votes[sender()] = vote
            if vote > self.votes[self]:
                self.votes[self] = vote

    # Discovery and synchronisation: the leader runs this for each follower.
    def followerinfo(self, accepted_epoch, conn):
        require(wait_until(lambda: self.leader == self, timeout=seconds(1)))
        require(conn not in self.packets)
        follower = sender()
        self.packets[conn] = 0
        epoch, zxid = self.discover(follower, accepted_epoch, conn)
        self.synchronize(follower, epoch, zxid, conn)
        while conn in self.packets:
            self.heard = True
            sleep(TIMEOUT // 2)
            follower.ping(self.seq(conn), timeout=TIMEOUT)

    def discover(self, follower, accepted_epoch, conn):
        if self.phase == "election":
            self.accepted_epoch = max(self.accepted_epoch, accepted_epoch) + 1
            self.phase = "discovery"
        epoch = self.accepted_epoch
        their_epoch, zxid = follower.leaderinfo(epoch, self.seq(conn), timeout=TIMEOUT)
        require(conn in self.packets)
        if self.phase == "discovery":  # A follower must not be ahead of its leader
            require(their_epoch >= 0 and (their_epoch, zxid) <= self.votes[self][:2])
            self.current_epoch = epoch
            self.phase = "sync"
        return epoch, zxid

    def synchronize(self, follower, epoch, zxid, conn):
        mode, data = self.history_after(zxid)
        self.followers[follower] = conn
        synced = last(self.log)
        follower.newleader(mode, data, self.seq(conn), timeout=TIMEOUT)
        require(conn in self.packets)
        if self.phase == "sync":  # A quorum has the leader's history: commit it all
            self.committed = (epoch, 0)
            self.phase = "broadcast"
        self.ack(synced)
        follower.uptodate(self.committed, self.seq(conn), wait=False)

    def history_after(self, zxid):
        if zxid in self.log or zxid == NO_ZXID:
            return "DIFF", {z: x for z, x in self.log.items() if z > zxid}
        if zxid > last(self.log):
            return "TRUNC", last(self.log)
        return "SNAP", self.log  # TRUNC cannot cross an epoch boundary

    def leaderinfo(self, epoch, seq):  # Returns ACKEPOCH; a repeated one has -1
        self.receive(seq)
        require(epoch >= self.accepted_epoch)
        repeated = epoch == self.accepted_epoch
        self.accepted_epoch = epoch
        return -1 if repeated else self.current_epoch, last(self.log)

    def newleader(self, mode, data, seq):  # Returns ACK
        self.receive(seq)
        if mode == "DIFF":
            self.log.update(data)
        elif mode == "SNAP":
            self.log = data
        elif MISTAKE != "no-trunc":
            self.log = prefix(self.log, data)
        self.current_epoch = self.accepted_epoch

    def uptodate(self, zxid, seq):
        self.receive(seq)
        self.committed = zxid
        self.phase = "broadcast"  # Now it serves clients

    # Broadcast: PROPOSAL, a quorum of ACKs, COMMIT.
    def set_data(self, x):  # x only grows, which exposes a duplicated request
        require(self.phase == "broadcast" and x > self.log.get(last(self.log), 0))
        if self.leader != self:
            return self.leader.set_data(x)
        epoch, counter = max(last(self.log), self.committed)
        zxid = (self.current_epoch, counter + 1)
        self.log[zxid] = x
        for follower, conn in self.followers.items():
            follower.proposal(zxid, x, self.seq(conn), wait=False)
        if MISTAKE != "no-quorum":
            wait_until(lambda: self.committed >= zxid or self.leader != self)
            require(self.leader == self)
        return zxid

    def proposal(self, zxid, x, seq):
        self.receive(seq)
        self.log[zxid] = x  # On disk before the ACK is sent
        self.leader.ack(zxid, wait=False)

    def ack(self, zxid):
        if self.leader == self and self.phase == "broadcast" and zxid > self.committed:
            self.committed = zxid  # A quorum has logged it
            for follower, conn in self.followers.items():
                follower.commit(zxid, self.seq(conn), wait=False)

    def commit(self, zxid, seq):
        self.receive(seq)
        self.committed = zxid  # Now visible to reads

    def ping(self, seq):
        self.receive(seq)

    # ZAB relies on TCP's order, so the leader's packets are numbered.
    def seq(self, conn):
        require(conn in self.packets)
        self.packets[conn] += 1
        return conn, self.packets[conn]

    def receive(self, seq):
        conn, n = seq
        require(wait_until(lambda: self.packets.get(conn) == n - 1, timeout=TIMEOUT))
        self.packets[conn] = n
        self.heard = True


class Client(Node):
    x = durable(0)
    acked = durable({})

    def main(self):
        server = servers[2]
        while self.x < 3:
            sleep(seconds(1 if self.x < 2 else 20))
            self.x += 1
            try:
                zxid = server.set_data(self.x)
                self.acked[zxid] = self.x
            except (Timeout, Failed):
                server = servers[server.number - 2]  # Reconnect to another server


def require(condition):
    if not condition:
        raise Failed("connection lost")


def last(log):
    return max(log, default=NO_ZXID)


def prefix(log, end):
    return {zxid: x for zxid, x in log.items() if zxid <= end}


def agree(a, b):  # Up to what `a` has committed
    return a.log == b.log or prefix(a.log, a.committed) == prefix(b.log, a.committed)


def lost(server):
    committed = [zxid for zxid in client.acked if zxid <= server.committed]
    return [zxid for zxid in committed if zxid not in server.log]


servers = many(Server, 3)
client = Client()


@always
def no_lost_write():
    """No acknowledged write is lost"""
    return not any(lost(server) for server in servers)


@always
def agreement():
    """All servers commit the same transactions"""
    return all(agree(a, b) for a in servers for b in a.peers if a.committed <= b.committed)
