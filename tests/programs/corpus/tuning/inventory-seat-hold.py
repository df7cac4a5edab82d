"""Is a six-second hold long enough to sell the last seat only once, if no hiccup lasts more than four?"""

FIX = param(False)  # Key the sale by the seat, so that the database refuses a second one
HOLD = seconds(6)

class Checkout(Node):
    started = durable(False)

    def main(self):
        if self.started:
            return
        self.started = True
        sleep(seconds(7) * (self.number - 1))
        try:
            self.buy("14C")
        except (Timeout, Failed):
            pass

    def buy(self, seat):
        if len(db.scan("sales", where={"seat": seat})) > 0:
            return
        if not redis.set(f"hold:{seat}", self.name, nx=True, px=HOLD):
            return
        if fraud.screen(self.name, timeout=seconds(5)):
            db.insert("sales", seat if FIX else self.name, {"seat": seat})

class Fraud(Node):
    blocked = durable({"mallory"})

    def screen(self, buyer):
        return buyer not in self.blocked

checkouts, fraud = many(Checkout, 2), Fraud()
redis, db = Redis(persist=True, appendfsync="always"), Database(sales={})
assume(reliable=[db], max_pause=seconds(4), max_delay=seconds(4), clocks="synchronized")

@always
def sold_once():
    """The seat is sold at most once"""
    return len(db.sales) <= 1

@sometimes
def sells():
    """The seat is sold"""
    return len(db.sales) == 1
