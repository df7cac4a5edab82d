"""Does baking on a canary keep a bad release away from the fleet?"""

FIX = param(False)  # Count healthy checks instead of comparing times
BAKE = seconds(60)
CHECK = seconds(10)

class Host(Node):
    version = durable("v1")
    healthy = durable(True)

    def install(self, version):
        self.version = version
        self.leak_memory(wait=False)

    def main(self):
        self.leak_memory()

    def leak_memory(self):
        if self.version == "v2":
            sleep(seconds(25))
            self.healthy = False

    def health(self):
        return self.healthy

class Deployer(Node):
    halted = durable(False)

    @action
    def release(self):
        try:
            canary.install("v2")
            if self.bake():
                fleet.install("v2")
                return
        except Timeout:
            pass
        self.halted = True

    def bake(self):
        ends, checks = now() + BAKE, 0
        while (CHECK * checks < BAKE) if FIX else (now() < ends):
            sleep(CHECK)
            if not canary.health():
                return False
            checks += 1
        return True

deployer, canary, fleet = Deployer(), Host(), many(Host, 2)
assume(reliable=[canary])

@always
def fleet_is_protected():
    """A release that fails after 25 seconds never reaches the fleet"""
    return all(host.version == "v1" for host in fleet)
