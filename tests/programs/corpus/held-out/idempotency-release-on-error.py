"""May the idempotency middleware release a key when the handler raises, so that the client can retry?"""

FIX = param(False)  # Release the key only after a definite rejection

class Client(Node):
    response = None

    def main(self):
        for attempt in range(3):
            try:
                self.response = api.topup("key-1", 20, timeout=seconds(4))
                return
            except (Timeout, Failed):
                sleep(seconds(3))

class Api(Node):
    def topup(self, key, amount):
        if not redis.set(key, "running", nx=True, px=days(7)):
            if redis.get(key) == "done":
                return "done"
            raise Failed("409 in progress")
        try:
            db.add("credit", "ann", amount, timeout=seconds(2))
        except Failed:
            redis.delete(key)
            raise Failed("400 rejected")
        except Timeout:
            if not FIX:
                redis.delete(key)
            raise Failed("503 try again")
        redis.set(key, "done", px=days(7))
        return "done"

client, api = Client(), Api()
redis, db = Redis(persist=True, appendfsync="always"), Database(credit={"ann": 0})
assume(reliable=[client], max_pause=minutes(5), max_delay=minutes(5), clocks="synchronized")

@always
def topped_up_once():
    """The credit is added at most once"""
    return db.credit["ann"] <= 20

@sometimes
def succeeds():
    """The top-up succeeds"""
    return client.response == "done"
