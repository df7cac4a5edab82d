"""How can workers use a database to keep from running the same job?"""

LOCK = param("none", "for-update", "skip-locked", "version", "unique-key")
ENGINE = param("postgresql", "mysql")
WORK = param(seconds(1))  # The time to run one job
SECOND_STARTS = param(ms(500))  # When the second worker starts
READY = {"state": "ready"}
DONE = {"state": "done"}


class Worker(Node):
    job = None  # The job that it is running

    def main(self):
        sleep(SECOND_STARTS * (self.number - 1))
        while True:
            try:
                if not self.take_job():
                    return
            except (Failed, Timeout):
                sleep(seconds(5))

    def take_job(self):  # Returns whether any job was ready
        if LOCK in ("for-update", "skip-locked"):
            return self.with_row_lock()
        if LOCK == "unique-key":
            return self.with_unique_key()
        ready = db.scan("jobs", where=READY, limit=1)
        for job, row in ready.items():
            if LOCK == "none" or self.claim_version(job, row.get("version")):
                self.run(job)
                db.update("jobs", job, DONE)
        return bool(ready)

    def with_row_lock(self):
        with db.transaction() as tx:
            ready = tx.scan("jobs", where=READY, for_update=True, skip_locked=LOCK == "skip-locked", limit=1)
            for job in ready:
                self.run(job)
                tx.update("jobs", job, DONE)
        return bool(ready)

    def claim_version(self, job, version):
        return db.update("jobs", job, {"state": "running", "version": version + 1}, where={"version": version})

    def with_unique_key(self):
        for job in db.scan("jobs", where=READY):
            if db.insert("locks", job, {"owner": self.name}, if_absent=True):
                if db.get("jobs", job)["state"] == "ready":  # It may have been finished meanwhile
                    self.run(job)
                    db.update("jobs", job, DONE)
                db.delete("locks", job, where={"owner": self.name})
                return True
        return False

    def run(self, job):
        self.job = job
        sleep(WORK)
        self.job = None


workers = many(Worker, 2)
db = Database(
    engine=ENGINE,
    isolation="read-committed",
    jobs={job: {"state": "ready", "version": 0} if LOCK == "version" else {"state": "ready"} for job in (1, 2)},
    locks={},
)
# With a pool, SKIP LOCKED can skip a job that a late statement still locks, and the worker then stops too early.
assume(ordered=[workers] if LOCK == "skip-locked" else [])


def shared_job():
    return workers[0].job if workers[0].job == workers[1].job else None


def unfinished():
    return [job for job, row in db.jobs.items() if row["state"] != "done"]


@always
def one_worker():
    """No job runs on two workers at once"""
    return shared_job() is None


@eventually
def all_done():
    """Every job is finished"""
    return not unfinished()
