# Expected: pass
# Writes back only if the quorum disagrees.
class Reader(Node):
    def read(self):
        pairs = replicas.fetch(need=2)
        if len(pairs) < 2:
            raise Failed("no quorum")
        latest = max(pairs.values())
        if len(set(pairs.values())) > 1 and len(replicas.store(latest, need=2)) < 2:
            raise Failed("no quorum")
        return latest[1]

# Expected: linearizable
# Reads one replica.
class Reader(Node):
    def read(self):
        pairs = replicas.fetch(need=1)
        if not pairs:
            raise Failed("no quorum")
        latest = max(pairs.values())
        if len(replicas.store(latest, need=2)) < 2:
            raise Failed("no quorum")
        return latest[1]

# Expected: all-answered
# Waits for every replica.
class Reader(Node):
    def read(self):
        pairs = replicas.fetch()
        if len(pairs) < 3:
            raise Failed("no quorum")
        latest = max(pairs.values())
        if len(replicas.store(latest, need=2)) < 2:
            raise Failed("no quorum")
        return latest[1]

# Expected: linearizable
# Does not check that the write-back has reached a quorum.
class Reader(Node):
    def read(self):
        pairs = replicas.fetch(need=2)
        if len(pairs) < 2:
            raise Failed("no quorum")
        latest = max(pairs.values())
        replicas.store(latest, need=2)
        return latest[1]
