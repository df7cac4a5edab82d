"""Is it enough to keep idempotency keys for 24 hours?"""

FIX = param(False)  # Keep the key as long as the transfer
RETENTION = hours(24)

class Client(Node):
    receipt = None

    def main(self):
        for attempt in range(3):
            try:
                self.receipt = api.transfer("key-1", 50)
                return
            except Timeout:
                sleep(seconds(1 + attempt))

class Api(Node):
    keys = durable({})
    transfers = durable([])

    def transfer(self, key, amount):
        if not FIX:
            self.keys = {k: v for k, v in self.keys.items() if now() - v["at"] < RETENTION}
        if key not in self.keys:
            self.transfers.append(amount)
            self.keys[key] = {"at": now(), "receipt": len(self.transfers)}
        return self.keys[key]["receipt"]

client, api = Client(), Api()
assume(reliable=[client], clocks="synchronized")

@always
def one_transfer():
    """One key makes at most one transfer"""
    return len(api.transfers) <= 1

@sometimes
def gets_receipt():
    """The client gets a receipt"""
    return client.receipt is not None
