"""Does hinted handoff bring every acknowledged write to every replica?"""

FIX = param(False)  # Keep the hints on disk

class Replica(Node):
    rows = durable({})

    def store(self, key, value):
        self.rows[key] = value

class Coordinator(Node):
    hints = []
    hint_file = durable([])

    def main(self):
        for hint in self.hint_file:
            self.hints.append(hint)
            self.hand_off(hint, wait=False)

    def put(self, key, value):
        stored = replicas.store(key, value)
        if len(stored) < 2:
            raise Failed("no quorum")
        for replica in replicas:
            hint = (replica, key, value)
            if replica not in stored and hint not in self.hints:
                self.hints.append(hint)
                if FIX:
                    self.hint_file.append(hint)
                self.hand_off(hint, wait=False)

    def hand_off(self, hint):
        replica, key, value = hint
        while hint in self.hints:
            sleep(seconds(10))
            try:
                replica.store(key, value)
                self.hints.remove(hint)
            except Timeout:
                pass
        self.hint_file = [other for other in self.hint_file if other != hint]

class Client(Node):
    acked = False

    def main(self):
        while not self.acked:
            try:
                coordinator.put("theme", "dark", timeout=seconds(3))
                self.acked = True
            except (Timeout, Failed):
                sleep(seconds(2))

client, coordinator, replicas = Client(), Coordinator(), many(Replica, 3)
assume(reliable=[client])

@eventually
def fully_replicated():
    """Every replica has the write in the end"""
    return all(replica.rows.get("theme") == "dark" for replica in replicas)
