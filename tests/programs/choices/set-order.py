"""Can two transfers deadlock if each locks a set of accounts?"""

FIX = param(False)  # Lock in sorted order


class Teller(Node):
    accounts = None
    deadlocked = durable(False)

    def main(self):
        try:
            with db.transaction() as tx:
                for account in sorted(self.accounts) if FIX else self.accounts:
                    tx.get("accounts", account, for_update=True)
        except Deadlock:
            self.deadlocked = True
        except (Timeout, Failed):
            pass


one = Teller(accounts={"alice", "bob"})
two = Teller(accounts={"bob", "alice"})
db = Database(accounts={"alice": 10, "bob": 10})
assume(faults=0)


@always
def no_deadlock():
    return not one.deadlocked and not two.deadlocked
