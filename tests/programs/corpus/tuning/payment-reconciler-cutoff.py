"""May a reconciler fail a payment that the bank has not seen after ten minutes?"""

FIX = param(False)  # Void the payment at the bank, instead of looking it up
CUTOFF = minutes(10)

class Api(Node):
    started = durable(False)

    def main(self):
        sleep(seconds(1))
        if self.started:
            return
        self.started = True
        try:
            db.insert("payments", "p1", {"state": "pending", "created": now()})
            db.update("payments", "p1", {"state": bank.charge("p1")})
        except Timeout:
            pass

class Reconciler(Node):
    def main(self):
        for wait in [seconds(20), minutes(15)]:
            sleep(wait)
            try:
                for key, row in db.scan("payments", where={"state": "pending"}).items():
                    if now() - row["created"] > CUTOFF:
                        state = bank.void(key) if FIX else bank.lookup(key)
                        db.update("payments", key, {"state": state}, where={"state": "pending"})
            except Timeout:
                pass

class Bank(Node):
    payments = durable({})

    def charge(self, key):
        return self.payments.setdefault(key, "paid")

    def void(self, key):
        return self.payments.setdefault(key, "failed")

    def lookup(self, key):
        return self.payments.get(key, "failed")

api, reconciler, bank, db = Api(), Reconciler(), Bank(), Database(payments={})
assume(reliable=[reconciler], max_pause=seconds(30), max_delay=seconds(30))

@always
def failed_is_free():
    """No failed payment is charged"""
    return all(bank.payments.get(key) != "paid" for key, row in db.payments.items() if row["state"] == "failed")

@sometimes
def pays():
    """The payment is charged"""
    return bank.payments.get("p1") == "paid"
