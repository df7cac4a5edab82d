# Foreign keys, a composite key, key updates, IN, OR, ORDER BY, aggregates, NOWAIT and advisory locks.

class Writer(Node):
    def main(self):
        with db.transaction() as tx:
            tx.advisory_lock("report")
            tx.insert("items", (2, 2), {"qty": 4})
            tx.update_where("orders", {"id": 4}, changes={"id": 5})
            tx.scan("items", {"order in": [2, 5]}, for_update=True, order_by="order desc, line desc", limit=2)
            sleep(ms(600))

class Cleaner(Node):
    def main(self):
        sleep(ms(400))
        try:
            db.get("orders", 2, for_update=True, nowait=True)
        except LockNotAvailable:
            pass
        try:
            with db.transaction() as tx:
                tx.try_advisory_lock("report")
                tx.delete_where("orders", {"or": [{"id": 2}, {"id": 3}]})
                tx.count("items")
                tx.sum("items", "qty")
                tx.max("orders", "id")
                tx.insert("items", (4, 2), {"qty": 1})
        except (ForeignKeyViolation, SerializationFailure):
            pass

writer = Writer()
cleaner = Cleaner()
db = Database(
    engine=ENGINE,
    isolation=ISOLATION,
    primary_keys=["items(order, line)"],
    foreign_keys={"items.order": "orders on delete cascade on update cascade"},
    orders={2: {"state": "new"}, 4: {"state": "paid"}},
    items={(2, 1): {"qty": 1}, (4, 1): {"qty": 2}},
)
