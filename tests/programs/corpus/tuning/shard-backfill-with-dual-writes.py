"""Does the new shard match the old one after a backfill that runs alongside dual writes?"""

FIX = param(False)  # The backfill inserts only rows that are absent

class App(Node):
    def main(self):
        sleep(seconds(4))
        for database in [old, new]:
            while True:
                try:
                    database.put("users", "ann", {"email": "ann@new.example"})
                    break
                except (Timeout, Failed):
                    sleep(seconds(1))

class Backfill(Node):
    finished = durable(False)

    def main(self):
        while not self.finished:
            sleep(seconds(2))
            try:
                for key, row in old.scan("users").items():
                    if FIX:
                        new.insert("users", key, row, if_absent=True)
                    else:
                        new.put("users", key, row)
                self.finished = True
            except (Timeout, Failed):
                pass

app, backfill = App(), Backfill()
old = Database(users={"ann": {"email": "ann@old.example"}, "bob": {"email": "bob@old.example"}})
new = Database(users={})

@eventually
def shards_match():
    """Both shards hold the same rows in the end"""
    return backfill.finished and old.users == new.users
