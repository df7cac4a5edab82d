"""Is each command applied once by a state machine that compacts its log into snapshots?"""

FIX = param(False)  # Include the client sessions in the snapshot

class Machine(Node):
    snapshot = durable({"total": 0, "sessions": {}})
    log = durable([])
    total = 0
    sessions = {}

    def main(self):
        self.total = self.snapshot["total"]
        self.sessions = dict(self.snapshot["sessions"])
        for name, serial in self.log:
            self.apply(name, serial)
        sleep(seconds(20))
        self.snapshot = {"total": self.total, "sessions": dict(self.sessions) if FIX else {}}
        self.log = []

    def apply(self, name, serial):
        self.total += 1
        self.sessions[name] = serial

    def execute(self, name, serial):
        if serial > self.sessions.get(name, 0):
            self.log.append((name, serial))
            self.apply(name, serial)

class Client(Node):
    issued = 0

    def main(self):
        for serial in [1, 2]:
            self.issued = serial
            while True:
                try:
                    machine.execute(self.name, serial)
                    break
                except Timeout:
                    sleep(seconds(1))

client, machine = Client(), Machine()
assume(reliable=[client])

@always
def applied_once():
    """No more commands are applied than were issued"""
    return machine.total <= client.issued
