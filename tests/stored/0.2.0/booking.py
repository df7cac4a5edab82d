"""Booking a seat"""
# This program models only the diagram: its messages and their order, but no data and no error handling.

RETRY = param(True)  # Callers retry until they get a response
IDEMPOTENT = param(False)  # Fix: 座位服务 applies a repeated request only once


def retry():
    if not RETRY:
        raise Failed("no response")
    sleep(seconds(1))


class FanClient(Node):
    def main(self):
        while True:
            try:
                gateway.book()
                break
            except (Timeout, Failed):
                retry()


class GatewayNode(Node):
    def book(self):  # label: book
        seats.reserve_seat()
        return "booked"


class SeatsNode(Node):
    handled = durable(0)

    def reserve_seat(self):  # label: reserve seat
        if not (IDEMPOTENT and self.handled):
            self.handled += 1
        return "reserved"


fan = FanClient()
gateway = GatewayNode()
seats = SeatsNode()  # label: 座位服务
assume(faults=1, duplicates=False, reliable=[fan])


@always
def at_most_once():
    """reserve seat happens at most once"""
    return seats.handled <= 1
