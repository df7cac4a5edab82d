"""Does a relay that reads the outbox after its last ID publish the events in sequence, without a gap?"""

FIX = param(False)  # Take the ID from a counter row that stays locked until the commit

class Shop(Node):
    started = durable(False)

    def main(self):
        if self.started:
            return
        self.started = True
        sleep(seconds(self.number))
        try:
            with db.transaction() as tx:
                if FIX:
                    tx.add("counters", "outbox", 1)
                event = tx.get("counters", "outbox") if FIX else tx.next_id()
                tx.insert("outbox", event, {"order": self.name})
        except (Timeout, Failed):
            pass

class Relay(Node):
    cursor = durable(0)
    published = durable(set())

    def main(self):
        for poll in range(4):
            sleep(seconds(3))
            try:
                for event in sorted(db.scan("outbox", where={"id >": self.cursor})):
                    self.published.add(event)
                    self.cursor = event
            except Timeout:
                pass

shops, relay = many(Shop, 2), Relay()
db = Database(outbox={}, counters={"outbox": 0})

@always
def nothing_skipped():
    """Every committed event behind the cursor is published"""
    return all(event in relay.published for event in db.outbox if event <= relay.cursor)

@sometimes
def publishes():
    """Both events are published"""
    return len(relay.published) == 2
