"""Two persistent keys expire in either order, and a renewal can come too late."""
class Client(Node):
    is_renewed = False

    def main(self):
        redis.set("long", 1, px=seconds(3))
        redis.set("short", 1, px=seconds(2))
        sleep(seconds(1))
        self.is_renewed = redis.pexpire("short", seconds(5))

redis = Redis(persist=True, appendfsync="always")
client = Client()

@always
def every_key_expires():
    return not client.is_renewed or set(redis.data) == set(redis.expires)
