"""Can an invoice be charged at both providers, if each of them deduplicates by its number?"""

FIX = param(False)  # Record the chosen provider before charging

class Biller(Node):
    route = durable(None)
    paid = durable(False)

    def main(self):
        if self.paid:
            return
        route = self.choose() if self.route is None else self.route
        if FIX:
            self.route = route
        while not self.paid:
            try:
                providers[route].charge("inv-7")
                self.paid = True
            except Timeout:
                sleep(seconds(2))

    def choose(self):
        try:
            return 0 if providers[0].health() == "up" else 1
        except Timeout:
            return 1

class Provider(Node):
    charges = durable(set())

    def health(self):
        return "up"

    def charge(self, invoice):
        self.charges.add(invoice)

biller, providers = Biller(), many(Provider, 2)

@always
def one_charge():
    """The invoice is charged at most once"""
    return sum(len(p.charges) for p in providers) <= 1

@eventually
def gets_paid():
    """The invoice is paid"""
    return biller.paid
