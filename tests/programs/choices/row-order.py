"""Does an outbox relay publish in order?"""

FIX = param(False)  # Order by the key
ENGINE = param("postgresql", "mysql")
READ = param("all", "first", "tied", "locked")


class Relay(Node):
    events = durable([])

    def main(self):
        order = "id" if FIX else "due" if READ == "tied" else None
        while rows := db.scan("outbox", order_by=order, limit=None if READ == "all" else 1, for_update=READ == "locked"):
            for key, row in rows.items():
                self.events.append(row["event"])
                db.delete("outbox", key)


relay = Relay()
db = Database(engine=ENGINE, outbox={1: {"event": "created", "due": 5}, 2: {"event": "deleted", "due": 5}})
assume(faults=0)


@always
def in_order():
    return relay.events in ([], ["created"], ["created", "deleted"])
