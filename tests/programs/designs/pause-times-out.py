"""Can pauses of at most 100 ms make a call wait for its whole timeout of 1 s?"""
# Expected: correct. A pause keeps connections, and incoming messages queue. A reset fails the call early.

class Client(Node):
    is_late = False
    timed_out = False

    def main(self):
        self.watch(wait=False)
        try:
            redis.get("k")
        except Timeout:
            self.timed_out = self.is_late

    def watch(self):
        sleep(ms(800))
        self.is_late = True

client, redis = Client(), Redis()
assume(reliable=[redis], max_pause=ms(100), max_delay=ms(100))

@always
def answered():
    return not client.timed_out
