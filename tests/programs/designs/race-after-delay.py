"""Can two bulk updates deadlock if the second job usually starts a minute later?"""

GAP = param(seconds(60))
ROWS = param(2, range(2, 9))
SAME_INDEX = param(False)


class Job(Node):
    where = None
    start = ms(0)
    deadlocked = durable(False)

    def main(self):
        sleep(self.start)
        try:
            db.update_where("items", self.where, changes={"flag": self.name})
        except Deadlock:
            self.deadlocked = True
        except (Timeout, Failed):
            pass


one = Job(where={"a >=": 0})
two = Job(where={"a >=": 0} if SAME_INDEX else {"b >=": 0}, start=GAP)
db = Database(
    engine="mysql",
    items={key: {"a": key, "b": ROWS - key, "flag": None} for key in range(ROWS)},
    indexes=["items(a)", "items(b)"],
)


@always
def no_deadlock():
    return not one.deadlocked and not two.deadlocked
