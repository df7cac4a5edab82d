"""Why did refund r-42 go out twice?"""

SEND_KEY = param(False)  # Fix: send an idempotency key to the provider
LEASE = param(seconds(10))


class Gateway(Node):
    def main(self):
        queue.publish("r-42")


class Worker(Node):
    def consume(self, refund):
        if not redis.set("lock", self.name, nx=True, px=LEASE):
            raise Failed("locked")
        if postgres.get("refunds", refund) == "pending":
            provider.refund(80, refund if SEND_KEY else None)
            postgres.put("refunds", refund, "refunded")
        redis.delete_if("lock", self.name)


class Provider(Node):
    paid = durable(0)
    keys = durable(set())

    def refund(self, amount, key):
        if key in self.keys:
            return "duplicate"
        if key is not None:
            self.keys.add(key)
        self.paid += amount
        return "paid"


gateway = Gateway()
workers = many(Worker, 2)
queue = Queue(to=workers, redeliver=seconds(12))
redis = Redis()
postgres = Database(refunds={"r-42": "pending"})
provider = Provider()  # label: Card provider


@always
def once():
    """A refund is paid at most once"""
    return provider.paid <= 80
