"""Which anomalies does each isolation level allow?"""

ENGINE = param("mysql", "postgresql")
ISOLATION = param("repeatable-read", "read-committed", "serializable", "read-uncommitted")
WORKLOAD = param("deposit", "rollback", "reread", "recount", "interest", "withdraw")
BOB_STARTS = param(ms(100))  # After Alice
FOR_UPDATE = param(False)  # Lock the rows that a deposit or a withdrawal reads
THINK = ms(200)  # Between a transaction's statements


class Client(Node):
    starts = ms(0)
    account = 1
    reads = []  # What the current transaction has read
    committed = False

    def main(self):
        sleep(self.starts)
        for attempt in range(3):
            try:
                self.reads = []
                with db.transaction() as tx:
                    self.work(tx)
                self.committed = True
                return
            except (Deadlock, SerializationFailure):
                sleep(ms(100))  # Retry the whole transaction
            except (Failed, Timeout):
                return

    def work(self, tx):
        match WORKLOAD, self == alice:
            case "deposit", _:
                self.deposit(tx)
            case "withdraw", _:
                self.withdraw(tx)
            case "rollback", True:
                tx.update("accounts", 1, {"balance": 900})
                sleep(THINK)
                raise Failed("cancelled")
            case "rollback", False:
                self.read_balance(tx)
            case "reread", True:
                self.read_balance(tx)
                sleep(THINK)
                self.read_balance(tx)
            case "reread", False:
                tx.add("accounts", 1, 10, column="balance")
            case _, True:
                self.count_accounts(tx)
                sleep(THINK)
                if WORKLOAD == "interest":
                    tx.update_where("accounts", {"balance >": 0}, add={"balance": 1})
                self.count_accounts(tx)
            case _, False:
                tx.insert("accounts", 3, {"balance": 100})

    def read_balance(self, tx, for_update=False):
        row = tx.get("accounts", 1, for_update=for_update)
        self.reads.append(row["balance"])

    def count_accounts(self, tx):
        rows = tx.scan("accounts", where={"balance >": 0})
        self.reads.append(len(rows))

    def deposit(self, tx):
        self.read_balance(tx, FOR_UPDATE)
        sleep(THINK)
        tx.update("accounts", 1, {"balance": self.reads[0] + 10})

    def withdraw(self, tx):  # One account may be overdrawn if the other covers it
        rows = tx.scan("accounts", for_update=FOR_UPDATE)
        self.reads.append(total(rows))
        sleep(THINK)
        if self.reads[0] >= 150:
            tx.add("accounts", self.account, -150, column="balance")


alice, bob = Client(), Client(starts=BOB_STARTS, account=2)
db = Database(engine=ENGINE, isolation=ISOLATION, accounts={1: {"balance": 100}, 2: {"balance": 100}})


def total(rows):
    return sum(row["balance"] for row in rows.values())


def anomaly():
    deposited = 10 * (alice.committed + bob.committed)
    if WORKLOAD == "deposit" and total(db.accounts) < 200 + deposited:
        return "lost update"
    if total(db.accounts) < 0:
        return "write skew"
    if 900 in bob.reads:
        return "dirty read"
    if len(set(alice.reads)) > 1:
        return "non-repeatable read" if WORKLOAD == "reread" else "phantom"


@always
def isolated():
    """No anomaly occurs"""
    return anomaly() is None
