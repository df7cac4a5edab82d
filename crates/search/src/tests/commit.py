"""Two-phase commit, with the decision in Redis. It has datagrams, a connection, fsyncs and timers."""


class Shard(Node):
    state = durable("new")

    def prepare(self):
        if self.state == "new":
            self.state = "prepared"

    def finish(self, decision):
        self.state = decision


class Coordinator(Node):
    def main(self):
        votes = shards.prepare()
        redis.set("decision", "commit" if len(votes) == 3 else "abort", nx=True)
        shards.finish(redis.get("decision"))


shards = many(Shard, 3)
redis = Redis(persist=True, appendfsync="always")
coordinator = Coordinator()


@always
def agreement():
    """No shard commits while another aborts"""
    states = [shard.state for shard in shards]
    return not ("commit" in states and "abort" in states)
