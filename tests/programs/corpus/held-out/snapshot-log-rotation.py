"""Can the store always be rebuilt from its log and the snapshots that the manifest lists?"""

FIX = param(False)  # Replace the manifest only after the upload has succeeded

class Bucket(Node):
    objects = durable({})

    def upload(self, name, rows):
        self.objects[name] = rows

class Store(Node):
    log = durable([])
    manifest = durable([])
    accepted = durable(0)

    def put(self, row):
        if row > self.accepted:
            self.log.append(row)
            self.accepted = row

    def main(self):
        for cycle in range(2):
            sleep(seconds(5))
            if self.log:
                self.rotate(f"snapshot-{unique()}", list(self.log))

    def rotate(self, name, rows):
        if not FIX:
            self.publish(name, rows)
        while True:
            try:
                bucket.upload(name, rows)
                break
            except Timeout:
                sleep(seconds(1))
        if FIX:
            self.publish(name, rows)

    def publish(self, name, rows):
        self.manifest.append(name)
        self.log = self.log[len(rows):]

class Client(Node):
    def main(self):
        for row in [1, 2, 3]:
            sleep(seconds(2))
            store.put(row, wait=False)

client, store, bucket = Client(), Store(), Bucket()

@eventually
def restorable():
    """Every snapshot in the manifest is in the bucket in the end"""
    return all(name in bucket.objects for name in store.manifest)
