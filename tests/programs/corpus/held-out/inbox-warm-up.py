"""May a consumer deduplicate in memory, if it reloads the processed IDs at every start?"""

FIX = param(False)  # Key the label by its order

class Shop(Node):
    def main(self):
        sleep(seconds(1))
        try:
            queue.publish("order-1")
        except Timeout:
            pass

class Worker(Node):
    seen = set()
    is_loaded = False

    def main(self):
        while not self.is_loaded:
            try:
                self.seen.update([row["order"] for row in db.scan("labels").values()])
                self.is_loaded = True
            except Timeout:
                sleep(seconds(1))

    def consume(self, message):
        if message not in self.seen:
            self.seen.add(message)
            db.insert("labels", message if FIX else unique(), {"order": message}, if_absent=True)

shop, worker, db = Shop(), Worker(), Database(labels={})
queue = Queue(to=worker)
assume(reliable=[shop, db])

@always
def one_label():
    """An order gets at most one shipping label"""
    return len(db.labels) <= 1

@sometimes
def labels():
    """The order gets a label"""
    return len(db.labels) == 1
