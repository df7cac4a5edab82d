"""Does the primary keep every log record that a standby still needs?"""

FIX = param(False)  # Treat a standby with no known position as needing everything

class Primary(Node):
    first = durable(0)
    end = durable(0)
    positions = {}

    def main(self):
        if self.end == 0:
            wait_until(lambda: len(self.positions) == len(standbys))
        while self.end < 3:
            sleep(seconds(2))
            self.end += 1
        sleep(seconds(15))
        self.recycle()

    def recycle(self):
        if FIX:
            needed = [self.positions.get(standby, 0) for standby in standbys]
        else:
            needed = list(self.positions.values())
        self.first = max(self.first, min(needed, default=0))

    def fetch(self, position):
        self.positions[sender()] = position
        if position < self.first:
            raise Failed("segment already removed")
        return self.end

class Standby(Node):
    replayed = durable(0)

    def main(self):
        while True:
            try:
                self.replayed = primary.fetch(self.replayed)
            except (Timeout, Failed):
                pass
            sleep(ms(2500))

primary, standbys = Primary(), many(Standby, 2)

@always
def standbys_can_catch_up():
    """No standby is behind the start of the log"""
    return all(standby.replayed >= primary.first for standby in standbys)
