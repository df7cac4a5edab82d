"""Do fencing tokens keep a former lock holder away from the file?"""

FIX = param(False)  # Persist the highest token
TTL = seconds(10)

class Storage(Node):
    revisions = durable([])
    saved_token = durable(0)
    highest_token = 0

    def main(self):
        self.highest_token = self.saved_token

    def write(self, token, content):
        if token < self.highest_token:
            raise Failed("fenced")
        self.highest_token = token
        if FIX:
            self.saved_token = token
        self.revisions.append((token, content))

class Worker(Node):
    done = durable(False)

    def main(self):
        sleep(seconds(self.number))
        while not self.done:
            try:
                if redis.set("lock", self.name, nx=True, px=TTL):
                    token = redis.incr("token")
                    sleep(seconds(3))
                    self.done = True
                    storage.write(token, f"report by {self.name}")
                    redis.delete_if("lock", self.name)
            except (Timeout, Failed):
                pass
            sleep(seconds(4))

workers, storage, redis = many(Worker, 2), Storage(), Redis(persist=True, appendfsync="always")

@always
def tokens_in_order():
    """No write follows one with a higher token"""
    tokens = [token for token, content in storage.revisions]
    return tokens == sorted(tokens)
