"""Does the backup have every acknowledged key when it takes over?"""

FIX = param(False)  # Take over only after the initial copy has finished

class Primary(Node):
    keys = durable(set())

    def put(self, key):
        self.keys.add(key)
        backup.replicate(key)

    def dump(self):
        return self.keys

    def ping(self):
        return True

class Backup(Node):
    keys = set()
    warm = False
    active = False

    def replicate(self, key):
        if self.active:
            raise Failed("the backup has taken over")
        self.keys.add(key)

    def main(self):
        misses = 0
        for check in range(12):
            try:
                if self.warm:
                    primary.ping()
                else:
                    self.keys.update(primary.dump())
                    self.warm = True
                misses = 0
            except Timeout:
                misses += 1
            if misses >= 3 and (self.warm or not FIX):
                self.active = True
                return
            sleep(seconds(2))

class Client(Node):
    acked = set()

    def main(self):
        sleep(seconds(1))
        primary.put("a", timeout=seconds(2))
        self.acked.add("a")

client, primary, backup = Client(), Primary(), Backup()
assume(reliable=[client])

@always
def takeover_is_complete():
    """An active backup has every acknowledged key"""
    return not backup.active or client.acked.issubset(backup.keys)
