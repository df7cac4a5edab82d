"""A reset ends one of a client's two transactions, and the other commits."""
class Client(Node):
    is_refused = False

    def main(self):
        try:
            with db.transaction() as outer:
                outer.put("t", 1, 1)
                with db.transaction(autonomous=True) as inner:
                    inner.put("t", 2, 1)
        except Failed:
            self.is_refused = True

client, db = Client(), Database(t={})
assume(reliable=[client, db])

@always
def refusal_has_no_effect():
    return not (client.is_refused and db.t)
