"""Can a removed member keep access because the cache is invalidated before the commit?"""
# Source: https://github.com/dust-tt/dust/pull/22171
FIX = param(False)  # Invalidate after the commit, and before responding

class Admin(Node):
    removed = durable(False)

    def main(self):
        for attempt in range(3):
            try:
                api.remove_member("ann", timeout=seconds(10))
                self.removed = True
                browser.notify_removed(wait=False)
                return
            except (Timeout, Failed):
                sleep(seconds(2))

class Browser(Node):
    knows_removed = False
    allowed_after_removal = durable(False)

    def main(self):
        for request in range(2):
            after_removal = self.knows_removed
            try:
                if "finance" in api.groups("ann", timeout=seconds(10)) and after_removal:
                    self.allowed_after_removal = True
            except (Timeout, Failed):
                logging.info("page failed to load")
            sleep(seconds(15))

    def notify_removed(self):
        self.knows_removed = True

class Api(Node):
    def groups(self, user):
        # The generation is part of the key, so a slow fill cannot undo an invalidation.
        generation = redis.get(f"generation:{user}") or 0
        key = f"groups:{user}:{generation}"
        groups = redis.get(key)
        if groups is None:
            groups = [row["group"] for row in db.scan("memberships", where={"user": user}).values()]
            redis.set(key, groups, ex=300)
        return groups

    def remove_member(self, user):
        with db.transaction() as tx:
            tx.delete_where("memberships", {"user": user, "group": "finance"})
            if not FIX:
                redis.incr(f"generation:{user}")
        if FIX:
            redis.incr(f"generation:{user}")

admin, browser, api = Admin(), Browser(), Api()
db = Database(memberships={1: {"user": "ann", "group": "finance"}})
redis = Redis(persist=True, appendfsync="always")
assume(duplicates=False)  # HTTP requests

@always
def no_access_after_removal():
    """A request that starts after the removal was confirmed does not see the group"""
    return not browser.allowed_after_removal

@sometimes
def removes():
    """The removal is confirmed"""
    return admin.removed
