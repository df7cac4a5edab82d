"""Can cache-aside leave a stale price in the cache?"""

SET_NX = param(False)  # Fix: the writer sets, the reader fills with NX

class Reader(Node):
    def main(self):
        if redis.get("book") is None:
            price = db.get("prices", "book")
            redis.set("book", price, nx=SET_NX)

class Writer(Node):
    confirmed = durable(False)

    def main(self):
        sleep(ms(100))
        db.put("prices", "book", 20)
        if SET_NX:
            redis.set("book", 20)  # Safe only with a single writer
        else:
            redis.delete("book")
        self.confirmed = True

reader, writer = Reader(), Writer()
redis = Redis(persist=True, appendfsync="always")  # The fix fails if Redis loses the key
db = Database(prices={"book": 10})

@always
def never_stale():
    """The cache is not stale after a confirmed update"""
    cached = redis.data.get("book")
    return not writer.confirmed or cached in (None, db.prices["book"])

@sometimes
def updated():
    """The update is confirmed"""
    return writer.confirmed
