"""Is a write on the backup by the time the primary acknowledges it?"""

FIX = param(False)  # Use request IDs that survive a restart

class Primary(Node):
    next_id = 0
    pending = {}

    def put(self, item):
        self.next_id += 1
        request = unique() if FIX else self.next_id
        self.pending[request] = False
        backup.replicate(request, item, wait=False)
        wait_until(lambda: self.pending[request], timeout=seconds(1))
        return self.pending.pop(request)

    def ack(self, request):
        if request in self.pending:
            self.pending[request] = True

class Backup(Node):
    items = durable(set())

    def replicate(self, request, item):
        self.items.add(item)
        primary.ack(request, wait=False)

class Client(Node):
    acked = set()

    def main(self):
        for item in ["a", "b"]:
            while item not in self.acked:
                try:
                    if primary.put(item, timeout=seconds(2)):
                        self.acked.add(item)
                except Timeout:
                    pass
                sleep(seconds(5))

client, primary, backup = Client(), Primary(), Backup()
assume(reliable=[client])

@always
def acked_on_backup():
    """The backup has every acknowledged write"""
    return client.acked.issubset(backup.items)
