"""Does a deleted row stay deleted when tombstones are purged after a day?"""

FIX = param(False)  # Purge a tombstone only once the other replica has it
GC_GRACE = days(1)

class Replica(Node):
    rows = durable({"ann": "profile"})
    tombstones = durable({})
    repaired = durable(set())
    deleted = durable(set())

    def delete(self, key):
        self.rows.pop(key, None)
        self.tombstones[key] = now()
        self.deleted.add(key)

    def exchange(self, keys):
        for key in keys:
            self.rows.pop(key, None)
            self.tombstones.setdefault(key, now())
        return self.rows

    def main(self):
        for repair in range(8):
            sleep(hours(6))
            sent = list(self.tombstones)
            try:
                for key, row in self.peers[0].exchange(sent).items():
                    if key not in self.tombstones:
                        self.rows[key] = row
                self.repaired.update(sent)
            except Timeout:
                pass
            self.compact()

    def compact(self):
        for key, at in list(self.tombstones.items()):
            if now() - at > GC_GRACE and (key in self.repaired or not FIX):
                del self.tombstones[key]

class Client(Node):
    def main(self):
        sleep(hours(1))
        replicas[0].delete("ann", wait=False)

client, replicas = Client(), many(Replica, 2)

@always
def no_resurrection():
    """A replica never gets back a row that it has deleted"""
    return all(replica.deleted.isdisjoint(replica.rows) for replica in replicas)
