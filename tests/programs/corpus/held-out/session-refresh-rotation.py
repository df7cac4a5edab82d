"""Can refresh token rotation log out an honest user, if the previous token is still accepted?"""

FIX = param(False)  # Respond to the previous token with the current one, without rotating

class App(Node):
    token = 1
    status = "expired"

    def main(self):
        while self.status == "expired":
            try:
                self.token = auth.refresh(self.token, timeout=seconds(3))
                self.status = "active"
            except Timeout:
                sleep(seconds(5))
            except Failed:
                self.status = "logged out"

class Auth(Node):
    current = durable(1)
    previous = durable(0)

    def refresh(self, token):
        if token != self.current and token != self.previous:
            raise Failed("token reuse")
        if FIX and token == self.previous:
            return self.current
        self.previous = self.current
        self.current += 1
        return self.current

app, auth = App(), Auth()
assume(reliable=[app], max_pause=seconds(2), max_delay=seconds(2))

@always
def stays_logged_in():
    """The user is never logged out"""
    return app.status != "logged out"

@eventually
def refreshes():
    """The app gets a new token"""
    return app.status == "active"
