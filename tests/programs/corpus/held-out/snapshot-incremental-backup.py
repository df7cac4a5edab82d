"""Does an incremental backup pick up every row changed since the last one?"""

FIX = param(False)  # Order changes by a sequence number

class Source(Node):
    changed = durable({})

    def main(self):
        while len(self.changed) < 5:
            sleep(seconds(4))
            row = len(self.changed) + 1
            self.changed[row] = row if FIX else now()

    def changes(self, since):
        rows = {row: mark for row, mark in self.changed.items() if since is None or mark >= since}
        return rows, len(self.changed)

class Archive(Node):
    rows = durable(set())
    cursor = durable(None)
    covers = durable(0)

    def main(self):
        for night in range(4):
            sleep(seconds(9))
            try:
                rows, count = source.changes(self.cursor)
            except Timeout:
                continue
            self.rows.update(rows.keys())
            self.cursor = max(rows.values(), default=self.cursor)
            self.covers = count

source, archive = Source(), Archive()

@always
def backup_is_complete():
    """A finished backup has every row that existed when it was taken"""
    return len(archive.rows) == archive.covers
