"""Can a sign-in link be used twice, if its used marker lives five times as long as the link?"""

FIX = param(False)  # Keep used links on disk, without an expiry
LIFETIME = minutes(1)

class User(Node):
    sessions = 0

    def main(self):
        try:
            link = auth.issue()
            for wait in [seconds(10), minutes(2)]:
                sleep(wait)
                if auth.redeem(link, timeout=seconds(3)):
                    self.sessions += 1
        except (Timeout, Failed):
            pass

class Auth(Node):
    used = durable(set())

    def issue(self):
        return {"id": unique(), "expires": now() + LIFETIME}

    def redeem(self, link):
        if now() >= link["expires"] or link["id"] in self.used:
            return False
        if FIX:
            self.used.add(link["id"])
        return redis.set(f"used:{link['id']}", 1, nx=True, px=LIFETIME * 5)

user, auth, redis = User(), Auth(), Redis(persist=True, appendfsync="always")
assume(reliable=[user])

@always
def single_use():
    """A link opens at most one session"""
    return user.sessions <= 1

@sometimes
def signs_in():
    """The link opens a session"""
    return user.sessions == 1
