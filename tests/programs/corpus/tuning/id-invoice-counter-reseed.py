"""Are invoice numbers unique if a missing Redis counter is seeded from the highest stored number?"""

FIX = param(False)  # Take the numbers from a database sequence

class Clerk(Node):
    started = durable(False)

    def main(self):
        if self.started:
            return
        self.started = True
        sleep(seconds(8) * (self.number - 1))
        try:
            db.insert("invoices", self.name, {"number": self.allocate()})
        except (Timeout, Failed):
            pass

    def allocate(self):
        if FIX:
            return db.next_id()
        number = redis.incr("invoice")
        if number == 1:
            stored = [row["number"] for row in db.scan("invoices").values()]
            if len(stored) > 0:
                number = redis.incr("invoice", amount=max(stored))
        return number

clerks, redis, db = many(Clerk, 2), Redis(), Database(invoices={})

@always
def distinct_numbers():
    """No two invoices have the same number"""
    return len({row["number"] for row in db.invoices.values()}) == len(db.invoices)

@sometimes
def both_stored():
    """Both invoices are stored"""
    return len(db.invoices) == 2
