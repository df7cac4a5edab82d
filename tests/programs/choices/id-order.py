"""Does the later of two writes win, if its version is a unique() value?"""

FIX = param(False)  # Count the versions
COMPARED = param("code", "max", "where", "order-by")


class Writer(Node):
    latest = None

    def main(self):
        old = "v1" if FIX else unique()
        new = "v2" if FIX else unique()
        db.put("versions", 1, {"version": old, "text": "old"})
        if COMPARED == "code":
            self.latest = "new" if new > old else "old"
        elif COMPARED == "max":
            self.latest = max([(old, "old"), (new, "new")])[1]
        elif COMPARED == "where":
            db.update("versions", 1, {"version": new, "text": "new"}, where={"version <": new})
            self.latest = db.get("versions", 1)["text"]
        else:
            db.put("versions", 2, {"version": new, "text": "new"})
            self.latest = list(db.scan("versions", order_by="version desc", limit=1).values())[0]["text"]


writer = Writer()
db = Database(versions={})
assume(faults=0)


@always
def later_write_wins():
    return writer.latest != "old"
