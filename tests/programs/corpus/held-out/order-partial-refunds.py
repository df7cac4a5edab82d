"""Can a support agent's partial refunds add up to more than the order?"""

FIX = param(False)  # Count a refund against the order before sending it
TOTAL = 100
AMOUNT = 60

class Agent(Node):
    refunded = durable(0)
    busy = False

    @action
    def refund(self):
        if self.busy or self.refunded + AMOUNT > TOTAL:
            return
        self.busy = True
        if FIX:
            self.refunded += AMOUNT
        try:
            processor.credit(unique(), AMOUNT)
            if not FIX:
                self.refunded += AMOUNT
        except Timeout:
            print("the refund could not be completed")
        self.busy = False

class Processor(Node):
    credits = durable({})

    def credit(self, key, amount):
        self.credits[key] = amount

agent, processor = Agent(), Processor()

@always
def within_total():
    """Refunds never exceed the order's total"""
    return sum(processor.credits.values()) <= TOTAL
