"""Do weekly deliveries end up as the customer last set them, if the app retries an idempotent PUT?"""

FIX = param(False)  # Send a revision, and ignore older ones

class App(Node):
    wanted = True
    revision = 0
    synced = 0

    def main(self):
        while True:
            wait_until(lambda: self.synced < self.revision)
            revision = self.revision
            try:
                deliveries.update(self.wanted, revision)
                self.synced = revision
            except Timeout:
                sleep(seconds(1))

    @action
    def toggle(self):
        self.wanted = not self.wanted
        self.revision += 1

class Deliveries(Node):
    is_active = durable(True)
    revision = durable(0)

    def update(self, is_active, revision):
        if FIX and revision <= self.revision:
            return
        self.is_active, self.revision = is_active, revision

app, deliveries = App(), Deliveries()
assume(reliable=[app])

@eventually
def last_choice_wins():
    """The service has the customer's last choice"""
    return deliveries.is_active == app.wanted
