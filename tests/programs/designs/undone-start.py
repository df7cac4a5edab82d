"""Can the first command of a client go to a promoted replica?"""

class Client(Node):
    sent = durable(False)

    def main(self):
        if not self.sent:
            self.sent = True
            primary.set("a", 1, wait=False)

primary = Redis()
replica = Redis(replica_of=primary)
client = Client()
assume(reliable=[primary, replica])

@always
def holds():
    return not (client.sent and "a" in replica.data and "a" not in primary.data)
