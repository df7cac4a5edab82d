# Expected: pass
# Keeps the events in one hash, and repairs the score until it agrees with them.
class Consumer(Node):
    def consume(self, message):
        player = message[1]
        redis.hset("events", message[0], message)
        while True:
            total = sum(points for id, own, points in redis.hgetall("events").values() if own == player)
            if redis.zscore("board", player) == total:
                return
            redis.zadd("board", {player: total})

# Expected: pass
# Lets Redis refuse a total that is out of date.
class Consumer(Node):
    def consume(self, message):
        id, player, points = message
        redis.hset(f"events:{player}", id, points)
        redis.zadd("board", {player: sum(redis.hgetall(f"events:{player}").values())}, gt=True)

# Expected: scores-converge
# Keeps the events on its own disk, where the other consumer cannot see them.
class Consumer(Node):
    events = durable(set())

    def consume(self, message):
        self.events.add(message)
        redis.zadd("board", {message[1]: sum(points for id, player, points in self.events if player == message[1])})

# Expected: never-inflated
# Marks the event, and then increments. A resent INCR counts twice.
class Consumer(Node):
    def consume(self, message):
        id, player, points = message
        if redis.set(f"seen:{id}", 1, nx=True):
            redis.zadd("board", {player: redis.incr(f"total:{player}", points)})

# Expected: scores-converge
# Writes a total that may be out of date.
class Consumer(Node):
    def consume(self, message):
        id, player, points = message
        redis.hset(f"events:{player}", id, points)
        redis.zadd("board", {player: sum(redis.hgetall(f"events:{player}").values())})
