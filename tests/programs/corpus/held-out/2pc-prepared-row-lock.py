"""Can two prepared bookings both commit for the last room?"""

FIX = param(False)  # Take the locks of prepared transactions again at startup

class Broker(Node):
    def main(self):
        sleep(seconds(20) * (self.number - 1))
        try:
            commit = hotel.prepare(self.name)
        except Timeout:
            commit = False
        while True:
            try:
                return hotel.finish(self.name, commit)
            except Timeout:
                sleep(seconds(5))

class Hotel(Node):
    log = durable({})
    locked_by = None

    def main(self):
        if FIX:
            self.locked_by = next((tx for tx, state in self.log.items() if state == "prepared"), None)

    def prepare(self, tx):
        if tx not in self.log:
            if self.locked_by is not None or "committed" in self.log.values():
                self.log[tx] = "aborted"
            else:
                self.log[tx], self.locked_by = "prepared", tx
        return self.log[tx] != "aborted"

    def finish(self, tx, commit):
        self.log[tx] = "committed" if commit else "aborted"
        if self.locked_by == tx:
            self.locked_by = None

brokers, hotel = many(Broker, 2), Hotel()
assume(reliable=[brokers])

@always
def one_guest():
    """At most one booking commits"""
    return list(hotel.log.values()).count("committed") <= 1

@sometimes
def books():
    """A booking commits"""
    return "committed" in hotel.log.values()
