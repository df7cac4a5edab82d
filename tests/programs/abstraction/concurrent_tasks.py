"""Two tasks restart themselves, so either can be the older one."""
class Worker(Node):
    has_run = False

    def main(self):
        self.read(wait=False)
        self.write(wait=False)

    def read(self):
        sleep(seconds(1))
        self.has_run = True
        self.read(wait=False)

    def write(self):
        sleep(seconds(2))
        self.has_run = True
        self.write(wait=False)

worker = Worker()

@always
def known():
    return worker.has_run in (False, True)
