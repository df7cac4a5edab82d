"""Does a rollback return every host to the previous configuration?"""

FIX = param(False)  # Roll back every host, not only those that confirmed the update

class Host(Node):
    revision = durable(0)
    pool_size = durable(10)

    def apply(self, revision, pool_size):
        if revision > self.revision:
            self.revision, self.pool_size = revision, pool_size

class Rollout(Node):
    updated = durable([])
    cancelled = durable(False)

    def main(self):
        for host in hosts:
            while host not in self.updated and not self.cancelled:
                try:
                    host.apply(1, 50)
                    self.updated.append(host)
                except Timeout:
                    pass
                sleep(seconds(2))
        wait_until(lambda: self.cancelled)
        for host in list(hosts) if FIX else self.updated:
            self.restore(host)

    def restore(self, host):
        while True:
            try:
                host.apply(2, 10)
                return
            except Timeout:
                sleep(seconds(2))

    @action
    def roll_back(self):
        self.cancelled = True

rollout, hosts = Rollout(), many(Host, 3)

@eventually
def fleet_is_uniform():
    """Every host ends with the intended configuration"""
    return all(host.pool_size == (10 if rollout.cancelled else 50) for host in hosts)
