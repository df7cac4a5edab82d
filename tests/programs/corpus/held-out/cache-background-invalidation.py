"""Is a cached price always invalidated, if a failed delete is retried in the background?"""

FIX = param(False)  # Fail the request if the delete fails

class Admin(Node):
    saved = False

    def main(self):
        sleep(seconds(1))
        while not self.saved:
            try:
                api.reprice("book", 12, timeout=seconds(8))
                self.saved = True
            except (Timeout, Failed):
                sleep(seconds(2))

class Api(Node):
    def reprice(self, item, price):
        db.put("prices", item, price)
        try:
            redis.delete(item)
        except Timeout:
            if FIX:
                raise Failed("cache unavailable")
            self.invalidate(item, wait=False)

    def invalidate(self, item):
        while True:
            sleep(seconds(5))
            try:
                return redis.delete(item)
            except Timeout:
                pass

admin, api = Admin(), Api()
db, redis = Database(prices={"book": 10}), Redis(data={"book": 10}, persist=True, appendfsync="always")
assume(reliable=[admin])

@eventually
def cache_agrees():
    """The cache holds no stale price"""
    return "book" not in redis.data or redis.data["book"] == db.prices["book"]

@eventually
def saves():
    """The new price is saved"""
    return admin.saved
