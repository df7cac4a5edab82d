"""A command that waits for an fsync can reach Redis after Redis has restarted."""
class Writer(Node):
    has_sent = durable(False)

    def main(self):
        if not self.has_sent:
            self.has_sent = True
            redis.set("late", 1, wait=False)

class Reader(Node):
    has_lost = False

    def main(self):
        redis.set("early", 1)
        sleep(seconds(5))
        self.has_lost = redis.get("early") is None

redis = Redis()
writer = Writer()
reader = Reader()
assume(reliable=[reader])

@always
def a_lost_key_stays_lost():
    return not (reader.has_lost and "early" in redis.data)
