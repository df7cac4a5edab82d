"""Can two replicas acknowledge from memory and flush their logs in the background?"""

FIX = param(False)  # Flush before acknowledging
FLUSH_INTERVAL = seconds(5)

class Broker(Node):
    segment = durable(set())
    buffer = set()

    def append(self, record):
        if FIX:
            self.segment.add(record)
            return
        if not self.buffer:
            self.flush_later(wait=False)
        self.buffer.add(record)

    def flush_later(self):
        sleep(FLUSH_INTERVAL)
        self.segment.update(self.buffer)
        self.buffer = set()

    def records(self):
        return self.segment | self.buffer

    def main(self):
        for records in self.peers.records().values():
            self.segment.update(records)

class Producer(Node):
    acked = set()

    def main(self):
        for record in ["login", "logout"]:
            while record not in self.acked:
                sleep(seconds(1))
                if len(brokers.append(record)) == 2:
                    self.acked.add(record)
            sleep(seconds(10))

producer, brokers = Producer(), many(Broker, 2)
assume(reliable=[producer])

@always
def acked_survives():
    """Every acknowledged record is on some broker"""
    return all(any(r in b.segment or r in b.buffer for b in brokers) for r in producer.acked)
