"""At repeatable read, can withdrawals from two linked accounts take their sum below zero?"""

FIX = param(False)  # Use serializable

class Atm(Node):
    dispensed = durable(0)

    def main(self):
        sleep(seconds(self.number))
        if self.dispensed > 0:
            return
        account = "checking" if self.number == 1 else "savings"
        try:
            if self.withdraw(account, 80):
                self.dispensed = 80
        except (Timeout, Failed):
            pass

    def withdraw(self, account, amount):
        with db.transaction(isolation="serializable" if FIX else "repeatable-read") as tx:
            if sum(tx.scan("balances").values()) < amount:
                return False
            tx.add("balances", account, -amount)
        return True

atms = many(Atm, 2)
db = Database(balances={"checking": 50, "savings": 50})

@always
def covered():
    """The sum of the balances is never negative"""
    return sum(db.balances.values()) >= 0

@sometimes
def dispenses():
    """A withdrawal succeeds"""
    return any(atm.dispensed > 0 for atm in atms)
