"""Uses every component and every kind of wait."""

MODE = param("fast", "slow")

class Shop(Node):
    log = durable([])

    def main(self):
        self.watch(wait=False)
        redis.set("lock", self.name, nx=True, px=seconds(2))
        try:
            with db.transaction() as tx:
                row = tx.get("stock", 1, for_update=True)
                tx.update("stock", 1, {"n": row["n"] - 1}, where={"n": 2})
                tx.insert("orders", tx.next_id(), {"by": self, "at": now()})
        except (Deadlock, Timeout) as error:
            self.log.append(error)
        queue.publish((self.number, MODE))
        self.log += [db.scan("orders"), db.add("stock", 1, -1, column="n", minimum=0), db.delete("orders", 1)]
        self.log += [redis.incr("n"), redis.pexpire("n", ms(5)), shops.consume(1, need=1, timeout=seconds(2) // 2)]

    def watch(self):
        wait_until(lambda: len(self.log) > 2, timeout=seconds(3))

    def consume(self, message):
        self.log.append((sender(), message, self.peers))

    @action
    def forget(self):
        self.log.clear()

shops = many(Shop, 2, log=[0])
db = Database(stock={1: {"n": 2}}, orders={})
redis = Redis(persist=True, data={"n": 0})
replica = Redis(replica_of=redis)
queue = Queue(to=shops, redeliver=seconds(1))

@always
def not_oversold():
    assert db.stock[1]["n"] >= 0, f"{db.stock} {redis.data} {queue.messages}"
