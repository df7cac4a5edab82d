"""A resent command can run before or after its original, and after another client's."""
class Taker(Node):
    job = None

    def main(self):
        self.job = redis.lpop("jobs")
        redis.set("owner", self.name)

takers = many(Taker, 2)
redis = Redis(data={"jobs": ["a", "b", "c"]})
assume(reliable=[takers, redis])

@always
def no_job_is_taken_twice():
    return len(redis.data) <= 2 and (takers[0].job is None or takers[0].job != takers[1].job)
