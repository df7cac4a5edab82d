# A set, a scan and a background task, each of whose orders shows in a field.
class Reader(Node):
    first = None
    row = None
    steps = []

    def main(self):
        self.first = next(iter({"a", "b"}))
        self.note("task", wait=False)
        self.row = list(db.scan("rows", limit=1))
        self.note("main")

    def note(self, step):
        self.steps.append(step)


reader = Reader()
db = Database(rows={1: "x", 2: "y"})


@always
def observed():
    return reader.first != 0 and reader.row != 0 and reader.steps != 0
