"""Can one INCR count twice?"""

FIX = param(False)  # The client never resends


class Client(Node):
    def main(self):
        try:
            redis.incr("views")
        except Timeout:
            pass


client = Client()
redis = Redis(persist=True, appendfsync="always", resends=not FIX)
assume(faults=1, reliable=[client, redis])


@always
def counted_at_most_once():
    return redis.data.get("views", 0) <= 1
