"""Can a lock expire during a job whose every call returns in time?"""

CALLS = param(9, range(1, 31))
TTL = param(seconds(7))
TIMEOUT = param(seconds(1))
LONGEST_DELAY = param(ms(400))


class Worker(Node):
    is_working = False

    def main(self):
        try:
            if redis.set("lock", self.name, nx=True, px=TTL):
                self.is_working = True
                for step in range(CALLS):
                    store.write(step, timeout=TIMEOUT)
        except Timeout:
            pass
        self.is_working = False


class Successor(Node):
    is_working = False

    def main(self):
        sleep(TTL + ms(100))
        try:
            self.is_working = bool(redis.set("lock", self.name, nx=True, px=TTL))
        except Timeout:
            pass


class Store(Node):
    def write(self, step):
        pass


worker, successor, store, redis = Worker(), Successor(), Store(), Redis()
assume(reliable=[worker, successor, store, redis], max_delay=LONGEST_DELAY, duplicates=False)


@always
def exclusive():
    """Only one worker has the lock"""
    return not (worker.is_working and successor.is_working)
