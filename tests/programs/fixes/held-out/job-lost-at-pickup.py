"""Can a job be lost between leaving the queue and being recorded as in progress?"""
# Source: https://github.com/resque/resque/issues/1047
FIX = param(False)  # Move the job to the worker's own list in one command

class App(Node):
    enqueued = durable(False)

    def main(self):
        while not self.enqueued:
            try:
                redis.rpush("queue", "thumbnail-1")
                self.enqueued = True
            except (Timeout, Failed):
                sleep(seconds(1))

class Worker(Node):
    def main(self):
        working = f"working:{self.name}"
        while True:
            try:
                unfinished = redis.lrange(working)
                job = unfinished[0] if unfinished else self.reserve(working)
                if job is not None:
                    storage.put(job)
                    redis.lrem(working, 0, job)
            except (Timeout, Failed) as error:
                logging.warning("work failed: %s", error)
            sleep(seconds(5))

    def reserve(self, working):
        if FIX:
            return redis.lmove("queue", working)
        job = redis.lpop("queue")
        if job is not None:
            redis.rpush(working, job)
        return job

class Storage(Node):
    files = durable(set())

    def put(self, path):
        self.files.add(path)

app, workers, storage = App(), many(Worker, 2), Storage()
redis = Redis(persist=True, appendfsync="always")

@eventually
def no_lost_job():
    """Every enqueued job is performed"""
    return not app.enqueued or "thumbnail-1" in storage.files

@sometimes
def performs():
    """The job is performed"""
    return "thumbnail-1" in storage.files
