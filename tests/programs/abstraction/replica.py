"""A failover can lose an acknowledged write."""
class Client(Node):
    read = None

    def main(self):
        primary.set("key", 1)
        sleep(ms(100))
        self.read = primary.get("key") or 0

primary = Redis()
replica = Redis(replica_of=primary)
client = Client()
assume(reliable=[client, replica])

@always
def nothing_is_invented():
    values = [client.read or 0, primary.data.get("key", 0), replica.data.get("key", 0)]
    return max(values) <= 1 and "primary" in [primary.role, replica.role]
