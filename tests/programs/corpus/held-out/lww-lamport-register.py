"""Do two regions converge on a last-writer-wins register with Lamport timestamps?"""

FIX = param(False)  # Break ties by region

class Region(Node):
    stamp = durable((0, 0))
    value = durable("default")
    edited = durable(False)

    def main(self):
        if not self.edited:
            sleep(seconds(2 * self.number))
            self.stamp = (self.stamp[0] + 1, self.number)
            self.value = f"banner from {self.name}"
            self.edited = True
        while True:
            try:
                self.peers[0].merge(self.stamp, self.value)
                return
            except Timeout:
                sleep(seconds(3))

    def merge(self, stamp, value):
        is_newer = stamp > self.stamp if FIX else stamp[0] > self.stamp[0]
        if is_newer:
            self.stamp, self.value = stamp, value

regions = many(Region, 2)

@eventually
def converges():
    """Both regions show the same banner in the end"""
    return regions[0].value == regions[1].value
