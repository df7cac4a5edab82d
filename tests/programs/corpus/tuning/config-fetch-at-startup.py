"""Does a feature stay off once an instance has seen its kill switch?"""

FIX = param(False)  # Start from the last known good configuration on disk
DEFAULTS = {"bulk_export": True}

class Config(Node):
    flags = durable({"bulk_export": False})

    def fetch(self):
        return self.flags

class App(Node):
    flags = None
    on_disk = durable(None)

    def main(self):
        for poll in range(4):
            try:
                self.flags = config.fetch()
                if FIX:
                    self.on_disk = self.flags
            except Timeout:
                if self.flags is None:
                    self.flags = self.on_disk or DEFAULTS
            sleep(seconds(10))

    def export(self):
        if self.flags is None:
            raise Failed("starting")
        return self.flags["bulk_export"]

class User(Node):
    outcomes = []

    def main(self):
        for attempt in range(6):
            sleep(seconds(4))
            try:
                self.outcomes.append(app.export())
            except (Timeout, Failed):
                pass

user, app, config = User(), App(), Config()
assume(reliable=[user])

@always
def stays_off():
    """No export runs after one was refused"""
    return all(before or not after for before, after in zip(user.outcomes, user.outcomes[1:]))
