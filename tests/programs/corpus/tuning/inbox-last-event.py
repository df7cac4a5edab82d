"""With ordered delivery, is it enough for a usage meter to remember only the last event?"""

FIX = param(False)  # Skip every event up to the last one

class Device(Node):
    def main(self):
        for number, units in [(1, 10), (2, 20)]:
            try:
                queue.publish({"number": number, "units": units}, key="device-1")
            except Timeout:
                return
            sleep(seconds(1))

class Meter(Node):
    last = durable(0)
    billed = durable(0)

    def consume(self, message):
        number = message["number"]
        if number == self.last or (FIX and number < self.last):
            return
        self.last = number
        self.billed += message["units"]

device, meter = Device(), Meter()
queue = Queue(to=meter)
assume(reliable=[device])

@always
def not_overbilled():
    """No more is billed than was used"""
    return meter.billed <= 30

@sometimes
def bills():
    """All usage is billed"""
    return meter.billed == 30
