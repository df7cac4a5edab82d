"""Does a failed award booking give back exactly the points that it took?"""

FIX = param(False)  # Make the refund idempotent

class Saga(Node):
    state = "new"

    def main(self):
        while self.state != "booked" and self.state != "refunded":
            try:
                self.step()
            except Timeout:
                if self.state == "debited":
                    self.state = "voiding"
                sleep(seconds(1))

    def step(self):
        if self.state == "new":
            loyalty.debit("trip-1", 600)
            self.state = "debited"
        elif self.state == "debited":
            self.state = "booked" if airline.book("trip-1") == "booked" else "voiding"
        elif self.state == "voiding":
            airline.void("trip-1")
            self.state = "refunding"
        else:
            loyalty.refund("trip-1")
            self.state = "refunded"

class Loyalty(Node):
    points = durable(1000)
    debits = durable({})

    def debit(self, trip, amount):
        if trip not in self.debits:
            self.debits[trip] = amount
            self.points -= amount

    def refund(self, trip):
        self.points += self.debits.get(trip, 0)
        if FIX:
            self.debits[trip] = 0

class Airline(Node):
    tickets = durable({})

    def book(self, trip):
        return self.tickets.setdefault(trip, "booked")

    def void(self, trip):
        self.tickets[trip] = "void"

saga, loyalty, airline = Saga(), Loyalty(), Airline()
assume(reliable=[saga])

@always
def no_free_points():
    """The account never has more points than it started with"""
    return loyalty.points <= 1000
