# Expected: pass
# Renders first, and commits only if the job is still ready.
class Worker(Node):
    def main(self):
        while True:
            try:
                if not db.scan("jobs", where="ready"):
                    return
                self.run_one()
            except (Timeout, Failed):
                pass
            sleep(seconds(2))

    def run_one(self):
        ready = list(db.scan("jobs", where="ready"))
        for job in ready[:1] if self.number == 1 else ready[-1:]:
            file = renderer.render(job, timeout=seconds(3))
            with db.transaction() as tx:
                if tx.update("jobs", job, "done", where="ready"):
                    tx.insert("files", file, job)

# Expected: all-finished
# Waits for the lock.
class Worker(Node):
    def main(self):
        while True:
            try:
                if not db.scan("jobs", where="ready"):
                    return
                self.run_one()
            except (Timeout, Failed):
                pass
            sleep(seconds(2))

    def run_one(self):
        with db.transaction() as tx:
            for job in tx.scan("jobs", where="ready", for_update=True, limit=1):
                tx.insert("files", renderer.render(job, timeout=seconds(3)), job)
                tx.update("jobs", job, "done")

# Expected: pass
# Correct.
class Worker(Node):
    def main(self):
        while True:
            try:
                if self.work_one():
                    continue
                if not db.scan("jobs", where="ready"):
                    return
            except (Timeout, Failed) as error:
                print(f"retrying: {error}")
            sleep(ms(500))

    def work_one(self):
        with db.transaction() as tx:
            rows = tx.scan("jobs", where="ready", for_update=True, skip_locked=True, limit=1)
            if not rows:
                return False
            job = next(iter(rows))
            file = renderer.render(job, timeout=seconds(3))
            tx.insert("files", file, job)
            tx.update("jobs", job, "done")
        return True

# Expected: all-finished
# Gives up after 20 rounds.
class Worker(Node):
    def main(self):
        for attempt in range(20):
            try:
                with db.transaction() as tx:
                    for job in tx.scan("jobs", where="ready", for_update=True, skip_locked=True, limit=1):
                        file = renderer.render(job, timeout=seconds(3))
                        tx.insert("files", file, job)
                        tx.update("jobs", job, "done")
                if not db.scan("jobs", where="ready", for_update=True):
                    return
            except (Timeout, Failed):
                sleep(seconds(1))
