"""A program that takes its IDs apart cannot reuse them."""

class Worker(Node):
    is_second = None

    def main(self):
        for attempt in range(2):
            sleep(seconds(1))
            self.is_second = (attempt, unique().endswith("2"))

worker = Worker()
assume(reliable=[worker])

@always
def counts():
    return worker.is_second != (1, False)
