"""Does a fair lock without expiry reach every waiter if clients cancel after a timeout?"""

FIX = param(False)  # Remember cancelled tickets

class Manager(Node):
    waiting = durable([])
    closed = durable(set())

    def enqueue(self, ticket):
        if ticket not in self.waiting and ticket not in self.closed:
            self.waiting.append(ticket)
            self.grant(ticket, sender(), wait=False)

    def release(self, ticket):
        if ticket in self.waiting:
            self.waiting.remove(ticket)
            self.closed.add(ticket)
        elif FIX:
            self.closed.add(ticket)

    def grant(self, ticket, client):
        wait_until(lambda: ticket not in self.waiting[1:])
        while ticket in self.waiting:
            try:
                client.granted(ticket)
                return
            except Timeout:
                pass

class Client(Node):
    grants = set()
    done = False

    def granted(self, ticket):
        self.grants.add(ticket)

    def main(self):
        while not self.done:
            sleep(seconds(4 * self.number))
            ticket = unique()
            try:
                manager.enqueue(ticket)
                self.done = wait_until(lambda: ticket in self.grants)
            except Timeout:
                pass
            while True:
                try:
                    manager.release(ticket)
                    break
                except Timeout:
                    sleep(seconds(1))

manager, clients = Manager(), many(Client, 2)
assume(reliable=[clients, manager])

@eventually
def no_starvation():
    """Every client gets the lock in the end"""
    return all(client.done for client in clients)
