"""Does a proxy that follows deltas, and fetches a snapshot after a gap, only ever move forward?"""

FIX = param(False)  # Ignore a snapshot older than the running version

class Control(Node):
    routes = durable([])

    def main(self):
        for route in ["/home", "/search", "/cart", "/help"][len(self.routes):]:
            sleep(seconds(3))
            self.routes.append(route)
            proxy.delta(len(self.routes), route, wait=False)

    def snapshot(self):
        return self.routes

class Proxy(Node):
    routes = durable([])
    newest_served = durable(0)

    def delta(self, version, route):
        if version == len(self.routes) + 1:
            self.activate(self.routes + [route])
        elif version > len(self.routes):
            self.resync()

    def resync(self):
        try:
            routes = control.snapshot(timeout=seconds(5))
        except Timeout:
            return
        if not FIX or len(routes) > len(self.routes):
            self.activate(routes)

    def activate(self, routes):
        self.routes = routes
        self.newest_served = max(self.newest_served, len(routes))

control, proxy = Control(), Proxy()

@always
def never_reverts():
    """A route that went live stays live"""
    return len(proxy.routes) == proxy.newest_served
