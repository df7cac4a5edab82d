"""A statement waits for the lock of a transaction whose client may crash."""
class Holder(Node):
    def main(self):
        with db.transaction() as tx:
            tx.update("jobs", 1, "taken", where="open")
            sleep(ms(50))

class Rival(Node):
    has_won = None

    def main(self):
        sleep(ms(20))
        self.has_won = db.update("jobs", 1, "cancelled", where="open")

db = Database(jobs={1: "open"})
holder = Holder()
rival = Rival()
assume(reliable=[db, rival], stops=1)

@always
def one_winner():
    return not rival.has_won or db.jobs[1] == "cancelled"
