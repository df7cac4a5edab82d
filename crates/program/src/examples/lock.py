"""Can an update be lost when a Redis lock expires?"""

FENCING = param(False)  # Fix: the store rejects stale fencing tokens
LEASE = param(seconds(10))  # The lock's TTL

class Worker(Node):
    def main(self):
        me = unique()
        while not redis.set("lock", me, nx=True, px=LEASE):
            sleep(seconds(4))
        token = redis.incr("fence")
        value = store.read(token)
        store.write(token, me, value + 1)
        redis.delete_if("lock", me)

class Store(Node):
    value = durable(0)
    writers = durable(set())
    fence = durable(0)

    def admit(self, token):
        if FENCING and token < self.fence:
            raise Failed("stale fencing token")
        self.fence = max(self.fence, token)

    def read(self, token):
        self.admit(token)
        return self.value

    def write(self, token, writer, value):
        self.admit(token)
        self.value = value
        self.writers.add(writer)

# Unless it syncs every write, a restarted Redis would repeat a token.
workers, redis, store = many(Worker, 2), Redis(persist=True, appendfsync="always"), Store()

@always
def no_lost_update():
    """No applied increment is lost"""
    return store.value == len(store.writers)
