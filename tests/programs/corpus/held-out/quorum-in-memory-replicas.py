"""Do majority reads see majority writes when the replicas keep their data in memory?"""

FIX = param(False)  # A restarted replica catches up from both peers before it serves

class Replica(Node):
    has_joined = durable(False)
    serving = False
    version = 0

    def main(self):
        while FIX and self.has_joined:
            versions = self.peers.read()
            if len(versions) == 2:
                self.version = max(versions.values())
                break
            sleep(seconds(2))
        self.has_joined = True
        self.serving = True

    def write(self, version):
        if not self.serving:
            raise Failed("catching up")
        self.version = max(self.version, version)

    def read(self):
        if not self.serving:
            raise Failed("catching up")
        return self.version

class Client(Node):
    written = 0
    stale_read = False

    def main(self):
        for version in [1, 2]:
            sleep(seconds(1))
            if len(replicas.write(version, need=2)) >= 2:
                self.written = version
            sleep(seconds(8))
            versions = replicas.read(need=2)
            if len(versions) >= 2 and max(versions.values()) < self.written:
                self.stale_read = True

client, replicas = Client(), many(Replica, 3)
assume(reliable=[client])

@always
def reads_see_writes():
    """A quorum read returns the last acknowledged write or a later one"""
    return not client.stale_read
