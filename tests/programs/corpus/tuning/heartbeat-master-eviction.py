"""Does the master keep every data node that goes on sending heartbeats?"""

FIX = param(False)  # Count missed checks, not elapsed time
INTERVAL = seconds(3)
DEAD_AFTER = 10

class DataNode(Node):
    def main(self):
        while True:
            master.heartbeat(wait=False)
            sleep(INTERVAL)

class Master(Node):
    last_heard = durable({})
    missed = {}
    evicted = durable(set())

    def heartbeat(self):
        self.last_heard[sender()] = now()
        self.missed[sender()] = 0

    def main(self):
        while True:
            self.check()
            sleep(INTERVAL)

    def check(self):
        for node, heard in self.last_heard.items():
            self.missed[node] = self.missed.get(node, 0) + 1
            if FIX:
                is_dead = self.missed[node] > DEAD_AFTER
            else:
                is_dead = now() - heard > INTERVAL * DEAD_AFTER
            if is_dead:
                self.evicted.add(node)

master, datanodes = Master(), many(DataNode, 2)
assume(reliable=[datanodes], max_delay=seconds(5))

@always
def healthy_nodes_stay():
    """No healthy data node is evicted"""
    return not master.evicted
