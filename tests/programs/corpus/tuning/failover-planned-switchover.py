"""Does a planned switchover with a drain period lose no acknowledged write?"""

FIX = param(False)  # Promote only when the standby has reached the primary's position
DRAIN = seconds(5)

class Server(Node):
    log = durable([])
    writable = durable(False)

    def write(self, row):
        if not self.writable:
            raise Failed("read-only")
        self.log.append(row)
        standby.stream(self.log, wait=False)

    def stream(self, log):
        if not self.writable and len(log) > len(self.log):
            self.log = log

    def demote(self):
        self.writable = False
        return len(self.log)

    def promote(self, position):
        if FIX and len(self.log) < position:
            raise Failed("still behind")
        self.writable = True

class Operator(Node):
    @action
    def switch_over(self):
        try:
            position = primary.demote()
            sleep(DRAIN)
            standby.promote(position)
        except (Timeout, Failed):
            print("switchover needs attention")

class Client(Node):
    acked = []

    def main(self):
        for row in range(3):
            sleep(seconds(1))
            try:
                primary.write(row)
                self.acked.append(row)
            except (Timeout, Failed):
                pass

client, operator = Client(), Operator()
primary, standby = Server(writable=True), Server()
assume(reliable=[client])

@always
def nothing_lost():
    """A promoted standby has every acknowledged row"""
    return not standby.writable or all(row in standby.log for row in client.acked)
