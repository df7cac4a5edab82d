"""A node can stay down although its restart would exceed the bound on IDs."""
class Client(Node):
    is_ready = False

    def main(self):
        keys = [unique(), unique()]
        sleep(ms(10))
        self.is_ready = True
        server.register(keys, wait=False)

class Server(Node):
    count = 0

    def register(self, keys):
        self.count = len(set(keys))

client = Client()
server = Server()
assume(stops=1)

@always
def keys_differ():
    return not client.is_ready or server.count != 1
