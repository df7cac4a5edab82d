"""Does a leader row with a renewal time elect one manager at a time?"""

FIX = param(False)  # Take over only after seeing the row unchanged for a whole lease
LEASE = seconds(30)
POLL = seconds(5)

class Manager(Node):
    leading = False
    last_version = None
    unchanged_polls = 0

    def has_expired(self, row):
        self.unchanged_polls = self.unchanged_polls + 1 if row["version"] == self.last_version else 0
        self.last_version = row["version"]
        if FIX:
            return POLL * self.unchanged_polls >= LEASE
        return now() > row["renewed"] + LEASE

    def campaign(self):
        row = db.get("election", "leader", timeout=seconds(1))
        if row["owner"] not in (None, self.name) and not self.has_expired(row):
            return False
        claim = {"owner": self.name, "renewed": now(), "version": row["version"] + 1}
        return db.update("election", "leader", claim, where={"version": row["version"]}, timeout=seconds(1))

    def main(self):
        sleep(seconds(self.number))
        for turn in range(14):
            try:
                self.leading = self.campaign()
            except (Timeout, Failed):
                pass
            sleep(POLL)
            self.leading = False

managers = many(Manager, 2)
db = Database(election={"leader": {"owner": None, "renewed": None, "version": 0}})
assume(max_pause=seconds(1))

@always
def one_leader():
    """At most one manager leads"""
    return len([m for m in managers if m.leading]) <= 1
