"""Why do two transactions deadlock although they insert different rows?"""

ENGINE = param("mysql", "postgresql")
ISOLATION = param("repeatable-read", "read-committed", "serializable")
WORKLOAD = param("different-orders", "same-order", "range", "two-rows")
INDEX = param("plain", "unique", "none", "unique-only")  # On the column `no`
CHECK_FIRST = param(True)  # Look for the order with FOR UPDATE before inserting it
SORTED = param(False)  # Update the two rows in ascending order
BOB_STARTS = param(ms(100))  # After Alice
THINK = ms(200)  # Between a transaction's statements


class Client(Node):
    starts = ms(0)
    key = 3
    no = 13  # The number of the order to create
    rows = [10, 20]  # The orders to update
    outcome = None

    def main(self):
        sleep(self.starts)
        try:
            with db.transaction() as tx:
                self.work(tx)
            self.outcome = "committed"
        except Deadlock:
            self.outcome = "deadlock"
        except DuplicateKey:
            self.outcome = "duplicate"
        except (Failed, Timeout):
            self.outcome = "failed"

    def work(self, tx):
        if WORKLOAD == "two-rows":
            for no in sorted(self.rows) if SORTED else self.rows:
                tx.update_where("orders", {"no": no}, {"paid": True})
                sleep(THINK)
        elif WORKLOAD != "range":
            self.create_order(tx)
        elif self == alice:
            tx.scan("orders", where={"no >=": 10, "no <=": 15}, for_update=True)
            sleep(THINK)
        else:
            tx.insert("orders", self.key, {"no": self.no})

    def create_order(self, tx):
        if CHECK_FIRST and INDEX != "unique-only" and tx.scan("orders", where={"no": self.no}, for_update=True):
            return
        sleep(THINK)
        tx.insert("orders", self.key, {"no": self.no})


alice = Client()
bob = Client(starts=BOB_STARTS, key=4, no=13 if WORKLOAD == "same-order" else 17, rows=[20, 10])
db = Database(
    engine=ENGINE,
    isolation=ISOLATION,
    indexes=["orders(no)"] if INDEX == "plain" else [],
    unique=["orders(no)"] if INDEX in ("unique", "unique-only") else [],
    orders={1: {"no": 10}, 2: {"no": 20}},
)


def numbers():
    return sorted(row["no"] for row in db.orders.values())


def victims():
    return [client for client in (alice, bob) if client.outcome == "deadlock"]


@always
def no_deadlock():
    """No transaction fails with a deadlock"""
    return not victims()


@always
def no_duplicate():
    """No order is created twice"""
    return len(set(numbers())) == len(numbers())
