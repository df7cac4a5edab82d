"""Does redo recovery apply each log record exactly once?"""

FIX = param(False)  # Record each recovered page together with its log position

class Engine(Node):
    wal = durable([])
    page = durable(0)
    page_lsn = durable(0)
    is_open = False

    def main(self):
        for lsn in range(self.page_lsn, len(self.wal)):
            self.page += self.wal[lsn][1]
            if FIX:
                self.page_lsn = lsn + 1
            sleep(ms(400))
        self.page_lsn = len(self.wal)
        self.is_open = True
        sleep(seconds(30))
        self.checkpoint()

    def checkpoint(self):
        self.page += sum(amount for request, amount in self.wal[self.page_lsn:])
        self.page_lsn = len(self.wal)

    def add(self, request, amount):
        if not self.is_open:
            raise Failed("recovering")
        if (request, amount) not in self.wal:
            self.wal.append((request, amount))

class Client(Node):
    def main(self):
        for request, amount in enumerate([5, 7, 11]):
            while True:
                sleep(seconds(1))
                try:
                    engine.add(request, amount)
                    break
                except (Timeout, Failed):
                    pass

client, engine = Client(), Engine()
assume(reliable=[client])

@always
def page_within_log():
    """The page never holds more than the log accounts for"""
    return engine.page <= sum(amount for request, amount in engine.wal)
