"""Is an agent marked down only when its heartbeats have stopped arriving?"""

FIX = param(False)  # Judge by arrival, on the monitor's clock
TIMEOUT = seconds(15)

class Agent(Node):
    def main(self):
        while True:
            monitor.heartbeat(now(), wait=False)
            sleep(seconds(3))

class Monitor(Node):
    last_seen = None
    arrivals = 0
    false_alarm = False
    status = "unknown"

    def heartbeat(self, sent_at):
        self.arrivals += 1
        seen = now() if FIX else sent_at
        if self.last_seen is None or seen > self.last_seen:
            self.last_seen = seen

    def main(self):
        while True:
            self.arrivals = 0
            sleep(seconds(10))
            if self.last_seen is None:
                continue
            self.status = "down" if now() - self.last_seen > TIMEOUT else "up"
            if self.status == "down" and self.arrivals > 0:
                self.false_alarm = True

agent, monitor = Agent(), Monitor()
assume(reliable=[monitor])

@always
def no_false_alarm():
    """An agent heard from since the last check is not marked down"""
    return not monitor.false_alarm
