"""Is a page gone from the edge cache once the origin has waited well over the cache's TTL?"""

FIX = param(False)  # Purge the edge, and wait for its acknowledgement
TTL = seconds(12)

class Origin(Node):
    is_public = durable(True)
    confirmed = durable(False)

    def main(self):
        sleep(seconds(1))
        self.is_public = False
        sleep(seconds(30))
        while FIX:
            try:
                edge.purge()
                break
            except Timeout:
                pass
        self.confirmed = True

    def fetch(self):
        return "article" if self.is_public else None

class Edge(Node):
    page = None
    is_purged = False

    def main(self):
        try:
            page = origin.fetch()
        except Timeout:
            return
        if not self.is_purged:
            self.page = page
        sleep(TTL)
        self.page = None

    def purge(self):
        self.page, self.is_purged = None, True

origin, edge = Origin(), Edge()
assume(max_pause=seconds(2), max_delay=seconds(2))

@always
def taken_down():
    """The edge has no page after the takedown is confirmed"""
    return not origin.confirmed or edge.page is None

@eventually
def confirms():
    """The takedown is confirmed"""
    return origin.confirmed
