"""A worker pauses while it holds a Redis lock. Is an update lost?"""

FENCING = param(False)  # The cure: the store refuses old tokens
LEASE = param(seconds(10))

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
            raise Failed("a newer holder was here")
        self.fence = max(self.fence, token)

    def read(self, token):
        self.admit(token)
        return self.value

    def write(self, token, writer, value):
        self.admit(token)
        self.value = value
        self.writers.add(writer)

workers, redis, store = many(Worker, 2), Redis(), Store()

@always
def no_lost_update():
    """Every accepted increment counts"""
    return store.value == len(store.writers)
