"""A timestamp passes through a disk, a table and a cache, and is never compared."""
class Client(Node):
    created = durable(None)

    def main(self):
        if self.created is None:
            self.created = now()
        db.insert("orders", 1, {"created": self.created}, if_absent=True)
        cache.set("order", self.created, px=seconds(1))

db = Database(orders={})
cache = Redis()
client = Client()

@always
def stored_before_cached():
    return len(cache.data) <= len(db.orders) <= int(client.created is not None)
