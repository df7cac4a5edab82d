"""A power loss undoes the write of an ID, which is never issued again."""
class Client(Node):
    key = durable(None)

    def main(self):
        self.key = self.key or unique()
        server.register(self.key, wait=False)

class Server(Node):
    keys = durable(set())

    def register(self, key):
        self.keys.add(key)

client = Client()
server = Server()

@always
def only_the_stored_key():
    return server.keys <= {client.key}
