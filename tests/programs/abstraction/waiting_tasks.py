"""An action wakes the oldest of the tasks that have not timed out."""
class Gate(Node):
    is_open = False
    passed = []

    def main(self):
        self.enter(1, wait=False)
        self.enter(2, wait=False)

    def enter(self, guest):
        sleep(ms(10 * guest))
        if wait_until(lambda: self.is_open, timeout=seconds(guest)):
            self.is_open = False
            self.passed.append(guest)

    @action
    def admit(self):
        self.is_open = True

gate = Gate()

@always
def nobody_passes_twice():
    return gate.is_open or len(gate.passed) == len(set(gate.passed))
