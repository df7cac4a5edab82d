"""Can a cancelled Redis request show one user another user's chat titles?"""

CHECK_OWNER = param(False)  # Fix: check that cached data belongs to the requester


class User(Node):
    arrives = ms(0)
    sees = None  # The owner of the chat titles on the screen.
    failed = False

    def main(self):
        sleep(self.arrives)
        try:
            titles = server.history(self.name, timeout=seconds(5))
            self.sees = titles["owner"]
        except (Timeout, Failed):
            self.failed = True


class Server(Node):
    # The pool has one connection.
    borrower = None
    unread = []  # The responses that are waiting on it, oldest first.
    cancelled = False

    def history(self, user):
        titles = self.cache_get(user)
        if CHECK_OWNER and titles["owner"] != user:
            raise Failed("wrong owner")
        return titles

    def cache_get(self, user):
        wait_until(lambda: self.borrower is None)
        self.borrower, self.cancelled = user, False
        self.send(user, wait=False)
        wait_until(lambda: self.unread or self.cancelled)
        # The bug: the connection returns to the pool even if a response is due.
        self.borrower = None
        if self.cancelled:
            raise Failed("cancelled")
        # Redis responses carry no request ID. Only their order identifies them.
        response = self.unread.pop(0)
        if response is None:
            raise Failed("Redis error")
        return response

    def send(self, key):
        try:
            response = redis.get(key)
        except Timeout:
            response = None
        self.unread.append(response)

    @action
    def cancel(self):
        self.cancelled = True


alice = User(arrives=ms(1))
bob = User(arrives=ms(6))
server = Server()
redis = Redis(data={"alice": {"owner": "alice"}, "bob": {"owner": "bob"}}, persist=True, appendfsync="always")


@always
def own_data_only():
    """Users see only their own data"""
    return all(user.sees in (None, user.name) for user in [alice, bob])
