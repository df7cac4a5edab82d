"""Can one broken link in etcd take a database's replicas offline?"""

KEEP_REPLICAS = param(False)  # Fix: a promotion doesn't rebuild the replicas
FAILOVER_AFTER = param(seconds(55))  # The longest wait for a health report
ELECTION_TIMEOUT = {"etcd1": seconds(15), "etcd2": seconds(35), "etcd3": seconds(22)}


class Etcd(Node):
    term = durable(1)
    vote = durable(None)
    last = durable((0, 0))  # The term and index of the last log entry
    role = "Follower"
    active = False  # Resets the timer

    def main(self):
        if self == etcd3 and self.last == (0, 0) and self.term == 1:
            self.role = "Leader"  # The run starts after the first election.
        while True:
            self.active = False
            idle = seconds(12) if self.role == "Leader" else ELECTION_TIMEOUT[self.name]
            if wait_until(lambda: self.active, timeout=idle):
                continue
            if self.role == "Leader" or self.campaign():
                self.replicate()

    def campaign(self):
        self.term, self.vote, self.role = self.term + 1, self, "Candidate"
        if self.majority(peers[self].request_vote(self.term, self.last)):
            self.role = "Leader"  # Elected
        return self.role == "Leader"

    def replicate(self):
        return self.majority(peers[self].append_entries(self.term, self.last, need=1))

    def majority(self, responses):
        for term, _ in responses.values():
            self.observe(term)
        return (self.term, True) in responses.values()

    def observe(self, term):
        if term > self.term:  # Even a candidate that cannot win deposes the leader.
            self.active = self.active or self.role == "Leader"
            self.term, self.vote, self.role = term, None, "Follower"

    def request_vote(self, term, last):
        self.observe(term)
        if term == self.term and self.vote is None and last >= self.last:
            self.vote, self.active = sender(), True
        return self.term, term == self.term and self.vote == sender()

    def append_entries(self, term, last):
        self.observe(term)
        if term == self.term:
            self.role, self.last, self.active = "Follower", max(self.last, last), True
        return self.term, term == self.term

    def put(self):
        if self.role == "Leader":
            self.last, self.active = (self.term, self.last[1] + 1), True
            if self.replicate():
                standby.healthy(wait=False)
                return True
        return False


class Postgres(Node):
    role = durable("replica")
    refused = 0  # Consecutive health reports that all of etcd refused
    heard = False

    def main(self):
        while self == primary and self.role == "primary":
            self.report(wait=False)
            sleep(seconds(10))
        while self.role == "standby":
            self.heard = False
            if not wait_until(lambda: self.heard, timeout=FAILOVER_AFTER):
                self.role = "primary"
                primary.follow(wait=False)
                replica.follow(wait=False)

    def report(self):
        results = list(etcd.put(timeout=seconds(2)).values())
        self.refused = self.refused + 1 if results.count(False) == 3 else 0

    def healthy(self):
        self.heard = True

    def follow(self):
        self.role = "replica" if KEEP_REPLICAS else "rebuilding"


etcd1, etcd3, etcd2 = Etcd(), Etcd(), Etcd()  # Drawn in this order
etcd = [etcd1, etcd2, etcd3]
peers = {member: [other for other in etcd if other != member] for member in etcd}
primary, standby = Postgres(role="primary"), Postgres(role="standby")
replica = Postgres()


@always
def replicas_stay_online():
    """Repeated etcd elections take no database replica offline"""
    blocked = primary.refused and seconds(10 * primary.refused + 10) >= FAILOVER_AFTER
    return not (blocked and replica.role == "rebuilding")
