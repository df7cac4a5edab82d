"""Does a password reset end the sessions that were opened before it?"""

FIX = param(False)  # Compare password versions, instead of times

class User(Node):
    token = None
    was_reset = False
    accepted = []

    def main(self):
        sleep(seconds(1))
        try:
            self.token = login.issue(timeout=seconds(3))
            for visit in range(3):
                sleep(seconds(20))
                was_reset = self.was_reset
                if accounts.check(self.token):
                    self.accepted.append(was_reset)
        except (Timeout, Failed):
            pass

    @action
    def reset(self):
        if self.token is not None:
            accounts.change()
            self.was_reset = True

class Login(Node):
    def issue(self):
        return {"version": accounts.authenticate(), "issued": now()}

class Accounts(Node):
    version = durable(1)
    changed = durable(None)

    def authenticate(self):
        return self.version

    def change(self):
        self.version += 1
        self.changed = now()

    def check(self, token):
        if FIX:
            return token["version"] == self.version
        return self.changed is None or token["issued"] > self.changed

user, login, accounts = User(), Login(), Accounts()
assume(reliable=[user])

@always
def old_sessions_end():
    """An old token is refused after the reset"""
    return not any(user.accepted)

@sometimes
def accepts():
    """The token is accepted"""
    return len(user.accepted) > 0
