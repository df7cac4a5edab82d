"""Can replication lag end with both databases wiped?"""

ARCHIVE_WAL = param(False)  # Fix: archive each WAL segment before removing it
WRITES = ["A", "B", "C", "D"]  # Each fills one WAL segment.
KEEP = 2  # The primary keeps this many segments, however far its secondary lags.


class Primary(Node):
    rows = durable([])
    committed = durable(0)
    removed = durable(0)  # The number of WAL segments removed
    wiped = durable(False)

    def main(self):
        while self.committed < len(WRITES) and not self.wiped:
            self.rows.append(WRITES[self.committed])
            self.committed += 1
            self.checkpoint(self.committed, wait=False)
            sleep(seconds(10))

    def checkpoint(self, position):
        if ARCHIVE_WAL:
            archive.store(self.rows)  # If this fails, nothing is removed.
        if position - KEEP > self.removed:
            self.removed = position - KEEP

    def stream(self, position):
        if position < self.removed:
            raise Failed("WAL removed")
        return self.rows[position:]

    def base_backup(self):
        sleep(seconds(10))  # pg_basebackup waits silently for the primary.
        return self.rows

    def wipe(self):
        self.rows, self.wiped = [], True


class Secondary(Node):
    rows = durable([])
    state = durable("standby")

    def main(self):
        while self.state == "standby" and self.rows != WRITES:
            sleep(seconds(8))
            try:
                self.catch_up()
            except Timeout:
                pass

    def catch_up(self):
        try:
            segments = primary.stream(len(self.rows))
        except Failed:
            if not ARCHIVE_WAL:
                self.state = "broken"
                engineer.alert(wait=False)
                return
            segments = archive.restore(len(self.rows))
        if segments:
            self.rows.extend(segments)

    def wipe(self):
        self.rows, self.state = [], "wiped"

    def resync(self):
        rows = primary.base_backup(timeout=seconds(15))
        if rows:
            self.rows, self.state = rows, "standby"
            self.main(wait=False)


class Archive(Node):
    rows = durable([])

    def store(self, rows):
        self.rows.extend(rows[len(self.rows):])

    def restore(self, position):
        return self.rows[position:]


class Engineer(Node):
    confused = False

    @action
    def wrong_host(self):
        self.confused = True

    def alert(self):
        secondary.wipe()  # pg_basebackup needs an empty data directory.
        secondary.resync(wait=False)
        sleep(seconds(5))  # It seems to hang, so clear the directory again.
        (primary if self.confused else secondary).wipe()


archive, primary, secondary, engineer = Archive(), Primary(), Secondary(), Engineer()
assume(actions=0)  # Using the wrong host counts as a fault


@always
def no_data_loss():
    """Every committed write is still stored somewhere"""
    stored = primary.rows + secondary.rows + archive.rows
    return all(row in stored for row in WRITES[:primary.committed])
