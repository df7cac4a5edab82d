"""Does the CRM end up with the latest address, if dead letters are replayed a minute later?"""

FIX = param(False)  # Apply an address only if its version is newer
ADDRESSES = ["Elm Street", "Oak Avenue"]

class Profile(Node):
    def main(self):
        for version, address in enumerate(ADDRESSES):
            while True:
                try:
                    changes.publish((version, address), key="ann")
                    break
                except Timeout:
                    sleep(seconds(1))
            sleep(seconds(1))

class Crm(Node):
    address = durable(None)
    version = durable(-1)

    def consume(self, message):
        if not FIX or message[0] > self.version:
            self.version, self.address = message

class Replayer(Node):
    def consume(self, message):
        changes.publish(message, key="ann", delay=minutes(1))

profile, crm, replayer = Profile(), Crm(), Replayer()
dead = Queue(to=replayer)
changes = Queue(to=crm, max_retries=1, dead_letter_queue=dead)
assume(reliable=[profile])

@eventually
def latest_address():
    """The CRM has the latest address"""
    return crm.address == ADDRESSES[-1]
