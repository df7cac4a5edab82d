"""Does a job that is retried after reported failures import its file at most once?"""

FIX = param(False)  # Ignore reports of earlier attempts

class Scheduler(Node):
    state = durable("ready")
    attempt = durable(0)

    def claim(self):
        if self.state != "ready":
            return None
        self.state = "running"
        self.attempt += 1
        return self.attempt

    def report(self, attempt, succeeded):
        if not FIX or attempt == self.attempt:
            self.state = "done" if succeeded else "ready"

class Worker(Node):
    imported = durable([])

    def main(self):
        for poll in range(4):
            try:
                attempt = scheduler.claim()
                if attempt is not None:
                    scheduler.report(attempt, self.run())
            except Timeout:
                pass
            sleep(seconds(5))

    def run(self):
        try:
            self.imported.append(source.download())
            return True
        except Timeout:
            return False

class Source(Node):
    def download(self):
        return "rates.csv"

scheduler, worker, source = Scheduler(), Worker(), Source()

@always
def imported_once():
    """The file is imported at most once"""
    return len(worker.imported) <= 1

@sometimes
def completes():
    """The job completes"""
    return scheduler.state == "done"
