"""Is money conserved on MySQL if a teller retries the statement that hit a deadlock?"""

FIX = param(False)  # Let a deadlock fail the whole transfer

class Teller(Node):
    done = durable(False)
    source = "ann"
    target = "bob"
    start = seconds(1)

    def main(self):
        sleep(self.start)
        if self.done:
            return
        try:
            with db.transaction() as tx:
                tx.add("accounts", self.source, -10)
                try:
                    tx.add("accounts", self.target, 10)
                except Deadlock:
                    if FIX:
                        raise Failed("try again later")
                    tx.add("accounts", self.target, 10)
        except (Timeout, Failed):
            pass
        self.done = True

teller1 = Teller()
teller2 = Teller(source="bob", target="ann", start=seconds(2))
db = Database(engine="mysql", accounts={"ann": 100, "bob": 100})

@always
def conserved():
    """The accounts add up to 200"""
    return sum(db.accounts.values()) == 200

@eventually
def finish():
    """Both tellers finish"""
    return teller1.done and teller2.done
