"""Does a logout last if the session is deleted twice, a second apart, from a replicated Redis?"""

FIX = param(False)  # Also record the logout in the database, and check it on every request

class Browser(Node):
    logged_in = False
    logged_out = False
    served = []

    def main(self):
        try:
            primary.set("session:ann", "active", px=hours(1))
        except (Timeout, Failed):
            return
        self.logged_in = True
        for visit in range(3):
            was_out = self.logged_out
            try:
                if api.inbox("ann"):
                    self.served.append(was_out)
            except (Timeout, Failed):
                pass
            sleep(seconds(10))

    @action
    def logout(self):
        if self.logged_in:
            api.revoke("ann", timeout=seconds(5))
            self.logged_out = True

class Api(Node):
    def inbox(self, user):
        if FIX and db.get("logouts", user) is not None:
            return False
        return primary.get(f"session:{user}") is not None

    def revoke(self, user):
        if FIX:
            db.put("logouts", user, True)
        primary.delete(f"session:{user}")
        sleep(seconds(1))
        primary.delete(f"session:{user}")

browser, api, db = Browser(), Api(), Database(logouts={})
primary = Redis(persist=True, appendfsync="always")
replica = Redis(persist=True, appendfsync="always", replica_of=primary)
assume(reliable=[browser])

@always
def stays_logged_out():
    """No request that starts after a logout is served"""
    return not any(browser.served)

@sometimes
def serves():
    """A request is served"""
    return len(browser.served) > 0
