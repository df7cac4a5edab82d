"""Does the gateway refuse tokens of a leaked signing key once it has acknowledged the rotation?"""

FIX = param(False)  # Refuse tokens until the keys are loaded
BUNDLED_KEY = 1

class Issuer(Node):
    key = durable(1)

    def rotate(self, key):
        self.key = key
        gateway.install(key)

    def current(self):
        return self.key

class Gateway(Node):
    key = None

    def install(self, key):
        self.key = key if self.key is None else max(key, self.key)

    def verify(self, token):
        if self.key is None:
            try:
                self.install(issuer.current())
            except Timeout:
                if FIX:
                    return False
        key = BUNDLED_KEY if self.key is None else self.key
        return token["key"] == key and now() < token["expires"]

class Auditor(Node):
    results = []

    def main(self):
        token = {"key": 1, "expires": now() + hours(1)}
        try:
            issuer.rotate(2, timeout=seconds(3))
            for probe in range(2):
                sleep(seconds(7))
                self.results.append(gateway.verify(token, timeout=seconds(3)))
        except (Timeout, Failed):
            pass

issuer, gateway, auditor = Issuer(), Gateway(), Auditor()
assume(reliable=[auditor])

@always
def leaked_key_refused():
    """No token of the old key is accepted after the rotation"""
    return not any(auditor.results)

@sometimes
def probes():
    """The old key is tried"""
    return len(auditor.results) > 0
