"""Does every consumer clear its cache, if one message is published for each?"""

FIX = param(False)  # Call every consumer


class Api(Node):
    def main(self):
        for cache in caches:
            if FIX:
                cache.consume("clear")
            else:
                queue.publish("clear")


class Cache(Node):
    cleared = 0

    def consume(self, message):
        self.cleared = min(self.cleared + 1, 2)


api, caches = Api(), many(Cache, 2)
queue = Queue(to=caches)
assume(faults=0)


@eventually
def all_cleared():
    return all(cache.cleared > 0 for cache in caches)
