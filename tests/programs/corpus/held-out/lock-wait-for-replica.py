"""Does a Redis lock survive a failover if its holder waits for replication before it starts?"""

FIX = param(False)  # Confirm the lock on the replica
TTL = seconds(60)
REPLICATION_LAG = seconds(2)

class Migrator(Node):
    migrating = False

    def acquire(self, owner):
        if not redis.set("schema-lock", owner, nx=True, px=TTL):
            return False
        sleep(REPLICATION_LAG)
        if FIX and replica.get("schema-lock") != owner:
            return False
        return redis.get("schema-lock") == owner

    def main(self):
        sleep(seconds(7 * self.number - 6))
        for attempt in range(5):
            owner = unique()
            try:
                if self.acquire(owner):
                    self.migrating = True
                    sleep(seconds(20))
                    self.migrating = False
                    redis.delete_if("schema-lock", owner)
                    return
            except (Timeout, Failed):
                pass
            sleep(seconds(6))

migrators = many(Migrator, 2)
redis = Redis(persist=True, appendfsync="always")
replica = Redis(persist=True, appendfsync="always", replica_of=redis)
assume(reliable=[migrators], clocks="synchronized")

@always
def one_migration():
    """At most one schema migration runs at a time"""
    return len([m for m in migrators if m.migrating]) <= 1
