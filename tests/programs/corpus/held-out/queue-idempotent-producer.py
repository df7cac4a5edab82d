"""Does every reading arrive, if the consumer deduplicates by the producer's sequence number?"""

FIX = param(False)  # Derive the sequence number from the durable position
READINGS = ["18C", "19C", "21C"]

class Producer(Node):
    position = durable(0)
    sequence = 0

    def main(self):
        while self.position < len(READINGS):
            self.sequence = self.position + 1 if FIX else self.sequence + 1
            self.send((self.sequence, READINGS[self.position]))
            self.position += 1
            sleep(seconds(2))

    def send(self, message):
        while True:
            try:
                return queue.publish(message, key="sensor-1")
            except Timeout:
                sleep(seconds(1))

class Consumer(Node):
    highest = durable(0)
    stored = durable(set())

    def consume(self, message):
        sequence, reading = message
        if sequence > self.highest:
            self.highest = sequence
            self.stored.add(reading)

producer, consumer = Producer(), Consumer()
queue = Queue(to=consumer)

@eventually
def all_stored():
    """Every reading is stored"""
    return consumer.stored == set(READINGS)
