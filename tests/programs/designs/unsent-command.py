"""Can a command from before a crash of Redis run after it?"""

class Writer(Node):
    sent = durable(False)

    def main(self):
        if not self.sent:
            self.sent = True
            redis.set("a", 1, wait=False)

class Reader(Node):
    lost = False

    def main(self):
        redis.set("b", 1)
        sleep(ms(100))
        self.lost = redis.get("b") is None

redis = Redis()
writer = Writer()
reader = Reader()

@always
def holds():
    return not (reader.lost and "a" in redis.data)
