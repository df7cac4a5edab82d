# Expected: pass
# Both relays publish everything in order.
class Relay(Node):
    def main(self):
        sleep(seconds(8) * (self.number - 1))
        while True:
            try:
                for id, row in sorted(db.scan("outbox").items()):
                    queue.publish(row, key=row["order"])
                    db.delete("outbox", id)
                return
            except (Timeout, Failed):
                sleep(seconds(1))

# Expected: in-order
# Publishes without a key.
class Relay(Node):
    def main(self):
        while True:
            try:
                with db.transaction() as tx:
                    rows = tx.scan("outbox", order_by="id", for_update=True, limit=1)
                    for id, row in rows.items():
                        queue.publish(row)
                        tx.delete("outbox", id)
                if not rows and not db.scan("outbox"):
                    return
            except (Timeout, Failed):
                pass
            sleep(seconds(1))

# Expected: all-delivered
# Only the first relay works.
class Relay(Node):
    def main(self):
        while self.number == 1:
            try:
                with db.transaction() as tx:
                    rows = tx.scan("outbox", order_by="id", for_update=True, limit=1)
                    for id, row in rows.items():
                        queue.publish(row, key=row["order"])
                        tx.delete("outbox", id)
                if not rows and not db.scan("outbox"):
                    return
            except (Timeout, Failed):
                pass
            sleep(seconds(1))

# Expected: in-order
# Takes any row for the oldest.
class Relay(Node):
    def main(self):
        while rows := db.scan("outbox", limit=1):
            for id, row in rows.items():
                queue.publish(row, key=row["order"])
                db.delete("outbox", id)
