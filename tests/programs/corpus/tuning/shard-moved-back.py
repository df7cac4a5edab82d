"""Can a tenant be moved between two cells, and back, without ever being served by both?"""

FIX = param(False)  # Accept only a transfer with a newer epoch

class Cell(Node):
    serving = durable(False)
    epoch = durable(0)
    outgoing = durable(None)

    def main(self):
        self.send_transfer()

    @action
    def drain(self):
        if self.serving and self.outgoing is None:
            self.serving = False
            self.outgoing = self.epoch + 1
            self.send_transfer()

    def send_transfer(self):
        other = west if self.name == "east" else east
        while self.outgoing is not None:
            try:
                other.install(self.outgoing)
                self.outgoing = None
            except Timeout:
                sleep(seconds(5))

    def install(self, epoch):
        is_duplicate = epoch <= self.epoch if FIX else self.serving
        if not is_duplicate:
            self.serving, self.epoch = True, epoch

east, west = Cell(serving=True), Cell()

@always
def one_home():
    """At most one cell serves the tenant"""
    return not (east.serving and west.serving)

@eventually
def has_home():
    """Some cell serves the tenant in the end"""
    return east.serving or west.serving
