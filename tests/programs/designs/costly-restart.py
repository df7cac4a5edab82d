"""Can an invariant see a node that is down, if its restart would exceed the bound on IDs?"""

class Server(Node):
    ready = False

    def main(self):
        ids = [unique() for i in range(9)]
        sleep(ms(5))
        self.ready = True
        monitor.tell(ids[0], wait=False)

class Monitor(Node):
    told = False

    def tell(self, id):
        self.told = True

server = Server()
monitor = Monitor()
assume(stops=1)

@always
def holds():
    return server.ready or not monitor.told
