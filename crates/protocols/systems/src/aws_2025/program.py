"""Can one slow DNS Enactor leave DynamoDB's endpoint without an address?"""

CHECK_ON_WRITE = param(False)  # Fix: compare generations inside the transaction
POLL = param(seconds(40))  # How long an Enactor waits between plans


class Planner(Node):
    generation = durable(1)

    def main(self):
        while self.generation < 5:
            sleep(seconds(9))
            self.generation += 1

    def latest_plan(self):
        return self.generation


class Enactor(Node):
    offset = seconds(0)
    plan = None
    state = "idle"

    def main(self):
        sleep(self.offset)
        self.enact()
        sleep(POLL)
        self.enact()

    def enact(self):
        try:
            plan = planner.latest_plan()
            self.plan, self.state = plan, "checking"
            # A one-time check, which may be stale by the time of the write.
            if plan <= route53.active_plan():
                self.state = "skipped"
                return
            self.state = "applying"
            route53.apply(plan, timeout=seconds(60))
            self.state = "cleaning"
            sleep(seconds(5))  # Finding the old plans takes time.
            route53.clean_up(plan - 1)
            self.state = "done"
        except (Timeout, Failed):
            self.state = "failed"


class Route53(Node):
    active = durable(1)  # The plan that holds the endpoint's IP addresses.
    oldest = durable(1)  # All plans before this one have been deleted.
    newest = durable(1)  # Only for display: the newest plan ever applied.

    def active_plan(self):
        return self.active

    def apply(self, plan):
        if CHECK_ON_WRITE and plan < self.active:
            raise Failed("stale plan")
        # Replacing one plan with another needs both of them.
        if not self.exists(self.active) or not self.exists(plan):
            raise Failed("plan deleted")
        self.active, self.newest = plan, max(self.newest, plan)

    def clean_up(self, before):
        # Age alone decides, even for the active plan.
        self.oldest = max(self.oldest, before)

    def exists(self, plan):
        return plan >= self.oldest


enactor1 = Enactor(offset=seconds(10))
route53 = Route53()
enactor2 = Enactor(offset=seconds(30))
planner = Planner()


@always
def endpoint_resolves():
    """The endpoint's DNS record is never empty"""
    return route53.exists(route53.active)
