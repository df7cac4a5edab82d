"""A statement and a COMMIT that arrive after their client has given up."""
class Client(Node):
    outcome = None

    def main(self):
        try:
            with db.transaction() as tx:
                tx.put("rows", 1, "written")
        except Timeout:
            try:
                self.outcome = db.get("rows", 1, for_update=True, nowait=True)
            except LockNotAvailable:
                self.outcome = "locked"

client, db = Client(), Database(rows={1: "empty"})
assume(reliable=[client])

@always
def seen():
    return (client.outcome, db.rows[1]) != ("never", None)
