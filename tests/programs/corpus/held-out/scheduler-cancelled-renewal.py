"""Can a renewal run after its cancellation was confirmed?"""

FIX = param(False)  # Load only the jobs that are still scheduled

class Customer(Node):
    cancelled = False

    @action
    def unsubscribe(self):
        if scheduler.cancel("renew-1"):
            self.cancelled = True

class Scheduler(Node):
    jobs = durable({"renew-1": {"due": minutes(30), "state": "scheduled"}})
    timers = set()
    renewals = durable([])

    def main(self):
        for name, job in self.jobs.items():
            if job["state"] == "scheduled" or (not FIX and job["state"] != "done"):
                self.timers.add(name)
        while len(self.timers) > 0:
            sleep(minutes(5))
            for name in sorted(self.timers):
                if now() >= self.jobs[name]["due"]:
                    self.timers.discard(name)
                    self.jobs[name]["state"] = "done"
                    self.renewals.append(name)

    def cancel(self, name):
        if self.jobs[name]["state"] == "done":
            return False
        self.jobs[name]["state"] = "cancelled"
        self.timers.discard(name)
        return True

customer, scheduler = Customer(), Scheduler()
assume(reliable=[customer])

@always
def cancelled_never_runs():
    """A cancelled renewal does not run"""
    return not customer.cancelled or len(scheduler.renewals) == 0
