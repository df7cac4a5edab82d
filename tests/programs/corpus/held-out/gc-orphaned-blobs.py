"""Is an hour of grace enough for the collector to leave uploads in progress alone?"""

FIX = param(False)  # Retire the blob in the catalog before deleting it
GRACE = hours(1)

class Blobs(Node):
    created = durable({})

    def upload(self, blob):
        self.created.setdefault(blob, now())

    def main(self):
        for sweep in range(4):
            sleep(seconds(10))
            for blob in [b for b, at in self.created.items() if now() - at > GRACE]:
                try:
                    if catalog.is_orphan(blob):
                        self.created.pop(blob, None)
                except Timeout:
                    pass

class Catalog(Node):
    live = durable(set())
    retired = durable(set())

    def commit(self, blob):
        if blob in self.retired:
            raise Failed("upload expired")
        self.live.add(blob)

    def is_orphan(self, blob):
        if FIX and blob not in self.live:
            self.retired.add(blob)
        return blob not in self.live

class Uploader(Node):
    def main(self):
        sleep(seconds(5))
        try:
            blobs.upload("part-1")
            catalog.commit("part-1", timeout=seconds(10))
        except (Timeout, Failed):
            print("upload abandoned")

uploader, blobs, catalog = Uploader(), Blobs(), Catalog()
assume(max_pause=seconds(30), max_delay=seconds(30))

@always
def no_dangling_reference():
    """Every blob in the catalog exists"""
    return all(blob in blobs.created for blob in catalog.live)
