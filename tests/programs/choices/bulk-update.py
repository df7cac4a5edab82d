"""Can a bulk update deadlock with a transaction that locks the same rows by ascending key?"""

FIX = param(False)  # Lock the rows in order first


class Transfer(Node):
    deadlocked = False

    def main(self):
        try:
            with db.transaction() as tx:
                tx.add("accounts", 1, -1)
                sleep(seconds(2))
                tx.add("accounts", 2, 1)
        except Deadlock:
            self.deadlocked = True


class Interest(Node):
    deadlocked = False

    def main(self):
        sleep(seconds(1))
        try:
            with db.transaction() as tx:
                if FIX:
                    tx.scan("accounts", order_by="id", for_update=True)
                tx.update_where("accounts", {"value >": 0}, add={"value": 1})
        except Deadlock:
            self.deadlocked = True


transfer, interest = Transfer(), Interest()
db = Database(accounts={1: 10, 2: 10})
assume(faults=0)


@always
def no_deadlock():
    return not transfer.deadlocked and not interest.deadlocked
