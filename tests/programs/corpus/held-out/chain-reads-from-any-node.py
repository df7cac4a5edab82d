"""Can reads be spread over all nodes of a chain and stay monotonic?"""

FIX = param(False)  # Ask the tail while the newest version is uncommitted, as CRAQ does

class Link(Node):
    newest = durable(0)
    committed = durable(0)

    def write(self, version):
        self.newest = max(self.newest, version)
        if self.number < len(links):
            links[self.number].write(version, timeout=seconds(3))
        self.committed = max(self.committed, version)

    def read(self):
        if FIX and self.newest > self.committed:
            return links[-1].read()
        return self.newest

class Writer(Node):
    def main(self):
        for version in [1, 2]:
            sleep(seconds(1))
            try:
                links[0].write(version, timeout=seconds(4))
            except (Timeout, Failed):
                pass

class Reader(Node):
    seen = []

    def main(self):
        for turn in range(6):
            sleep(ms(700))
            try:
                self.seen.append(links[turn % 3].read())
            except (Timeout, Failed):
                pass

writer, reader, links = Writer(), Reader(), many(Link, 3)
assume(reliable=[reader])

@always
def monotonic_reads():
    """Versions never go backwards for a reader"""
    return reader.seen == sorted(reader.seen)
