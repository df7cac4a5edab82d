"""Does every job finish, if the worker moves it to a processing list and drains that list at startup?"""

FIX = param(False)  # Drain the processing list after a timeout too

class Worker(Node):
    finished = durable(set())

    def main(self):
        must_recover = True
        while True:
            try:
                if must_recover:
                    for job in redis.lrange("processing"):
                        self.handle(job)
                    must_recover = False
                job = redis.lmove("jobs", "processing")
                if job is None:
                    return
                self.handle(job)
            except Timeout:
                must_recover = must_recover or FIX
                sleep(seconds(2))

    def handle(self, job):
        sleep(ms(300))
        self.finished.add(job)
        redis.lrem("processing", 0, job)

worker = Worker()
redis = Redis(data={"jobs": ["video-1", "video-2"]}, persist=True, appendfsync="always")

@eventually
def all_finished():
    """Every job is finished"""
    return worker.finished == {"video-1", "video-2"}
