"""A primary sends two versions. Unless the replica compares them, reordering alone leaves it with the stale one."""

FIX = param(True)


class Replica(Node):
    versions = durable([0])

    def store(self, version):
        if not FIX or version > self.versions[-1]:
            self.versions.append(version)


class Primary(Node):
    def main(self):
        replica.store(1, wait=False)
        replica.store(2, wait=False)


replica = Replica()
primary = Primary()
assume(faults=0)


@always
def monotonic():
    """The replica's version never decreases"""
    return replica.versions == sorted(replica.versions)
