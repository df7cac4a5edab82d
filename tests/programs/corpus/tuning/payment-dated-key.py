"""Is a salary paid once, if its idempotency key is the employee and the date?"""

FIX = param(False)  # Fix the date at the first attempt
MIDNIGHT = hours(2)

class Payroll(Node):
    key = durable(None)
    paid = durable(False)

    def main(self):
        while not self.paid:
            if self.key is None or not FIX:
                self.key = f"ann:{self.today()}"
            try:
                bank.pay(self.key, 3000, timeout=seconds(30))
                self.paid = True
            except Timeout:
                sleep(minutes(20))

    def today(self):
        return "01-31" if now() < MIDNIGHT else "02-01"

class Bank(Node):
    payouts = durable({})

    def pay(self, key, amount):
        self.payouts.setdefault(key, amount)

payroll, bank = Payroll(), Bank()

@always
def one_salary():
    """The salary is paid at most once"""
    return sum(bank.payouts.values()) <= 3000

@sometimes
def pays():
    """The salary is paid"""
    return payroll.paid
