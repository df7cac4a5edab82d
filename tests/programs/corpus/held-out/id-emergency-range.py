"""Are ticket numbers unique if the issuer falls back to a reserved range while the sequencer is unreachable?"""

FIX = param(False)  # Keep the position in the reserved range on disk
RESERVED = 9000

class Kiosk(Node):
    tickets = []

    def main(self):
        for customer in range(3):
            try:
                self.tickets.append(issuer.issue(timeout=seconds(3)))
            except Timeout:
                pass
            sleep(seconds(5))

class Issuer(Node):
    used = 0
    saved = durable(0)

    def issue(self):
        try:
            return sequencer.take()
        except Timeout:
            self.used = max(self.used, self.saved) + 1
            if FIX:
                self.saved = self.used
            return RESERVED + self.used

class Sequencer(Node):
    last = durable(0)

    def take(self):
        self.last += 1
        return self.last

kiosk, issuer, sequencer = Kiosk(), Issuer(), Sequencer()
assume(reliable=[kiosk])

@always
def distinct_tickets():
    """No ticket number is issued twice"""
    return len(set(kiosk.tickets)) == len(kiosk.tickets)

@sometimes
def issues():
    """Every customer gets a ticket"""
    return len(kiosk.tickets) == 3
