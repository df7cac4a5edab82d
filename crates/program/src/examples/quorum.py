"""Can a read miss an acknowledged write if R + W ≤ N?"""

OVERLAP = param(False)  # Fix: read enough replicas that R + W > N
N = param(3, range(2, 6))  # The number of replicas
W = N // 2 + 1
R = N - W + 1 if OVERLAP else max(1, N - W)

class Replica(Node):
    version = durable(0)

    def write(self, version):
        self.version = max(self.version, version)

    def read(self):
        return self.version

class Client(Node):
    seen = durable(None)  # What the read after the write returned

    def main(self):
        if len(replicas.write(1, need=W)) < W:
            return
        versions = replicas.read(need=R)
        if len(versions) == R:
            self.seen = max(versions.values())

client, replicas = Client(), many(Replica, N)

@always
def no_stale_read():
    """A read returns the last acknowledged write"""
    return client.seen in (None, 1)

@sometimes
def reads():
    """The read completes"""
    return client.seen is not None
