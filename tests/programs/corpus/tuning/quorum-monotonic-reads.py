"""With R + W > N, can a reader see a new value and then an older one?"""

FIX = param(False)  # Write the result back to a quorum before returning it

class Replica(Node):
    record = durable((0, "empty"))

    def write(self, record):
        self.record = max(self.record, record)

    def read(self):
        return self.record

class Writer(Node):
    def main(self):
        sleep(seconds(1))
        while len(replicas.write((1, "hello"), need=2)) < 2:
            sleep(seconds(5))

class Reader(Node):
    versions = []

    def main(self):
        for attempt in range(3):
            sleep(seconds(3))
            records = replicas.read(need=2)
            if len(records) < 2:
                continue
            newest = max(records.values())
            if FIX and len(replicas.write(newest, need=2)) < 2:
                continue
            self.versions.append(newest[0])

writer, reader, replicas = Writer(), Reader(), many(Replica, 3)
assume(reliable=[reader])

@always
def monotonic_reads():
    """A read never returns an older version than an earlier read"""
    return reader.versions == sorted(reader.versions)
