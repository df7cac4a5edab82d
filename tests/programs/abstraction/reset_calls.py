"""A reset fails all the calls that wait on its connection, and one member of a group's."""
class Client(Node):
    failures = 0
    responses = None

    def main(self):
        self.single(wait=False)
        self.responses = len(servers.work())

    def single(self):
        try:
            servers[0].work()
        except Timeout:
            self.failures += 1

class Server(Node):
    count = 0

    def work(self):
        self.count += 1

client, servers = Client(), many(Server, 2)
assume(reliable=[client, servers], ordered=[client])

@always
def counted():
    return client.failures + servers[0].count >= 2 or client.responses != 2
