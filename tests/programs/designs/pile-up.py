"""Can retries of one export exhaust a connection pool?"""

POOL = param(20, range(1, 31))
ATTEMPTS = param(21, range(1, 32))
START = param(seconds(10))


class Client(Node):
    def main(self):
        redis.set("export", "ready")
        sleep(START)
        for attempt in range(ATTEMPTS):
            try:
                return api.export()
            except (Timeout, Failed):
                pass


class Api(Node):
    running = 0

    def export(self):
        # While Redis has the result, nothing is computed.
        if redis.get("export") is None:
            self.running += 1
            try:
                db.get("orders", 1, timeout=seconds(30))
            finally:
                self.running -= 1


client, api = Client(), Api()
redis = Redis()
db = Database(orders={1: "book"})
assume(reliable=[client], duplicates=False)


@always
def pool_not_exhausted():
    """No export waits for a connection"""
    return api.running <= POOL
