"""Does the tail's history stay a prefix of the head's when the middle of a chain is removed?"""

FIX = param(False)  # Resend unacknowledged updates to the new successor

class Head(Node):
    history = durable([])
    forwarded = durable(0)
    bypass = durable(False)

    def main(self):
        while len(self.history) < 4:
            sleep(seconds(2))
            self.history.append(len(self.history) + 1)
            successor = tail if self.bypass else middle
            try:
                successor.update(self.history[self.forwarded:], timeout=seconds(2))
            except (Timeout, Failed):
                self.bypass = True
                if FIX:
                    continue
            self.forwarded = len(self.history)

class Middle(Node):
    history = durable([])

    def update(self, updates):
        self.history.extend([u for u in updates if u not in self.history])
        tail.update(list(self.history))

class Tail(Node):
    history = durable([])

    def update(self, updates):
        for update in updates:
            if not self.history or update > self.history[-1]:
                self.history.append(update)

head, middle, tail = Head(), Middle(), Tail()

@always
def update_propagation():
    """The tail's history is a prefix of the head's"""
    return tail.history == head.history[:len(tail.history)]
