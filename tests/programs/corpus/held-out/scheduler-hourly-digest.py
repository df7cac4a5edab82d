"""Is each hourly digest sent at most once, if cron never catches up on the hours that it missed?"""

FIX = param(False)  # Keep the last slot on disk
SLOTS = [minutes(1), minutes(61)]

class Cron(Node):
    last = -1
    saved = durable(-1)

    def main(self):
        self.last = self.saved
        while True:
            upcoming = [n for n, at in enumerate(SLOTS) if n > self.last and now() < at]
            if len(upcoming) == 0:
                return
            slot = upcoming[0]
            while now() < SLOTS[slot]:
                sleep(min(SLOTS[slot] - now(), minutes(5)))
            self.last = slot
            if FIX:
                self.saved = slot
            try:
                db.insert("mails", unique(), {"slot": slot})
            except Timeout:
                pass

cron, db = Cron(), Database(mails={})

@always
def one_per_hour():
    """No slot has two digests"""
    return len({mail["slot"] for mail in db.mails.values()}) == len(db.mails)

@sometimes
def sends():
    """A digest is sent"""
    return len(db.mails) > 0
