"""Does a Raft follower keep the entries that it has acknowledged?"""

FIX = param(False)  # Truncate only at an entry that conflicts
TERM = 1

class Follower(Node):
    log = durable([])

    def append(self, previous, entries):
        if previous > len(self.log):
            return False
        if not FIX or self.log[previous:previous + len(entries)] != entries:
            self.log = self.log[:previous] + entries
        return True

class Leader(Node):
    log = durable([])
    match = {}

    def main(self):
        for follower in followers:
            self.match[follower] = 0
            self.replicate_to(follower, wait=False)
        while len(self.log) < 3:
            sleep(seconds(1))
            self.log.append((TERM, f"set x {len(self.log)}"))

    def replicate_to(self, follower):
        while self.match[follower] < 3:
            wait_until(lambda: len(self.log) > self.match[follower])
            previous = self.match[follower]
            entries = self.log[previous:]
            try:
                if not follower.append(previous, entries):
                    return
                self.match[follower] = previous + len(entries)
            except Timeout:
                sleep(ms(500))

leader, followers = Leader(), many(Follower, 2)

@always
def match_index_holds():
    """A follower has every entry up to its matchIndex"""
    return all(len(f.log) >= leader.match.get(f, 0) for f in followers)
