"""May a coordinator log only commits, and repeat the vote after a restart?"""

FIX = param(False)  # Log aborts too

class Coordinator(Node):
    logged = durable(None)
    done = durable(False)

    def main(self):
        if self.done:
            return
        decision = self.logged
        if decision is None:
            votes = stocks.prepare()
            decision = "commit" if len(votes) == 2 and all(votes.values()) else "abort"
            if FIX or decision == "commit":
                self.logged = decision
        for stock in stocks:
            self.deliver(stock, decision)
        self.done = True

    def deliver(self, stock, decision):
        while True:
            try:
                return stock.finish(decision)
            except Timeout:
                sleep(seconds(1))

class Stock(Node):
    vote = durable(None)
    outcome = durable(None)

    def prepare(self):
        if self.vote is None:
            self.vote = self.outcome is None
        return self.vote

    def finish(self, decision):
        if self.outcome is None:
            self.outcome = decision

coordinator, stocks = Coordinator(), many(Stock, 2)

@always
def atomic():
    """No participant commits while another aborts"""
    return len({s.outcome for s in stocks if s.outcome is not None}) <= 1

@eventually
def decided():
    """Every participant learns the outcome"""
    return all(s.outcome is not None for s in stocks)
