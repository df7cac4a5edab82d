"""Is a broker listed for as long as its session is alive?"""

FIX = param(False)  # Take over an entry that an earlier session left behind
SESSION_TIMEOUT = seconds(10)

class Registry(Node):
    sessions = durable({})
    entries = durable({})

    def join(self, session, path):
        self.sessions[session] = now()
        if path not in self.entries or (FIX and session > self.entries[path]):
            self.entries[path] = session

    def keep_alive(self, session):
        if session not in self.sessions:
            raise Failed("session expired")
        self.sessions[session] = now()

    def main(self):
        while True:
            sleep(seconds(4))
            self.sessions = {s: at for s, at in self.sessions.items() if now() - at < SESSION_TIMEOUT}
            self.entries = {path: s for path, s in self.entries.items() if s in self.sessions}

class Broker(Node):
    sessions_opened = durable(0)
    session = None

    def main(self):
        while True:
            try:
                if self.session is None:
                    self.sessions_opened += 1
                    registry.join(self.sessions_opened, "/brokers/1")
                    self.session = self.sessions_opened
                else:
                    registry.keep_alive(self.session)
            except Failed:
                self.session = None
            except Timeout:
                pass
            sleep(seconds(3))

broker, registry = Broker(), Registry()

@always
def listed_while_alive():
    """A broker with a live session has an entry"""
    return broker.session not in registry.sessions or "/brokers/1" in registry.entries
