"""Can a user read an old profile, if a background task clears the local cache?"""

FIX = param(False)  # Clear it before responding
THINKS = param(False)  # The user waits before reading, so the task must be held up for long


class User(Node):
    seen = durable(None)

    def main(self):
        try:
            api.rename("new")
            if THINKS:
                sleep(seconds(2))
            self.seen = api.read()
        except Timeout:
            pass


class Api(Node):
    stored = durable("old")
    cached = None

    def main(self):
        self.cached = self.stored

    def rename(self, name):
        self.stored = name
        self.clear(wait=FIX)

    def clear(self):
        self.cached = None

    def read(self):
        return self.cached or self.stored


user, api = User(), Api()
assume(faults=1 if THINKS else 0)


@always
def reads_own_write():
    return user.seen != "old"
