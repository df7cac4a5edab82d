"""Can a deleted order return to the search index, if tombstones outlive every delay?"""

FIX = param(False)  # Remember the highest version that was purged
RETENTION = hours(1)

class Orders(Node):
    erased = False

    def main(self):
        self.send(1, "ann's order")
        sleep(seconds(5))
        self.send(2, None)
        self.erased = True

    def send(self, version, text):
        while True:
            try:
                return search.index("o1", version, text)
            except Timeout:
                sleep(seconds(1))

class Search(Node):
    documents = durable({})
    purged = durable(0)

    def index(self, order, version, text):
        for key, old in list(self.documents.items()):
            if old["text"] is None and now() - old["at"] > RETENTION:
                del self.documents[key]
                if FIX:
                    self.purged = max(self.purged, old["version"])
        known = self.documents[order]["version"] if order in self.documents else self.purged
        if version > known:
            self.documents[order] = {"version": version, "text": text, "at": now()}

orders, search = Orders(), Search()
assume(reliable=[orders], max_pause=minutes(1), max_delay=minutes(1))

@always
def stays_erased():
    """An erased order is not in the index"""
    return not orders.erased or all(d["text"] is None for d in search.documents.values())

@eventually
def erases():
    """The order is erased"""
    return orders.erased
