"""Can the protection against cache penetration hide a product that exists?"""

FIX = param(False)  # Let a database error fail the request

class Shopper(Node):
    statuses = []

    def main(self):
        for visit in range(3):
            sleep(seconds(1))
            try:
                self.statuses.append(catalog.show("lamp", timeout=seconds(4)))
            except (Timeout, Failed):
                self.statuses.append(503)

class Catalog(Node):
    def show(self, item):
        entry = redis.get(item)
        if entry is None:
            row = self.load(item)
            entry = "missing" if row is None else row["name"]
            redis.set(item, entry, px=minutes(1) if row is None else minutes(5))
        return 404 if entry == "missing" else 200

    def load(self, item):
        try:
            return db.get("products", item, timeout=seconds(2))
        except Timeout:
            if FIX:
                raise Failed("database unavailable")
            return None

shopper, catalog, redis = Shopper(), Catalog(), Redis()
db = Database(products={"lamp": {"name": "Desk lamp"}})
assume(reliable=[shopper])

@always
def never_missing():
    """An existing product is never reported as not found"""
    return 404 not in shopper.statuses

@sometimes
def shows():
    """The product is shown"""
    return 200 in shopper.statuses
