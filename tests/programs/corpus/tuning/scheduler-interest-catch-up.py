"""Is daily interest posted at most once, including the days that are caught up after downtime?"""

FIX = param(False)  # Advance the cursor before each day of the catch-up
DAYS = 3

class Cron(Node):
    cursor = durable(0)

    def main(self):
        self.catch_up()
        while self.cursor < DAYS:
            sleep(hours(6))
            if now() >= days(self.cursor + 1):
                self.cursor += 1
                self.post(self.cursor)

    def catch_up(self):
        missed = [day for day in range(self.cursor + 1, DAYS + 1) if now() >= days(day)]
        for day in missed:
            if FIX:
                self.cursor = day
            self.post(day)
        self.cursor = max(missed, default=self.cursor)

    def post(self, day):
        try:
            db.upsert("interest", day, {"cents": 5}, add={"cents": 5})
        except Timeout:
            print(f"day {day} needs a manual check")

cron, db = Cron(), Database(interest={})
assume(clocks="synchronized")

@always
def posted_once():
    """No day earns interest twice"""
    return all(row["cents"] == 5 for row in db.interest.values())
