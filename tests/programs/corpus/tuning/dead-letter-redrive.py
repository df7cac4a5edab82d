"""Can redriving the dead-letter queue send a gift card twice, although the mailer deduplicates?"""

FIX = param(False)  # Keep the message's ID when it is redriven

class Shop(Node):
    def main(self):
        try:
            queue.publish({"id": unique(), "to": "bob"})
        except Timeout:
            pass

class Mailer(Node):
    seen = durable(set())
    cards = durable([])

    def consume(self, message):
        if message["id"] not in self.seen:
            self.seen.add(message["id"])
            self.cards.append(message["to"])

class Redriver(Node):
    def consume(self, message):
        if not FIX:
            message["id"] = unique()
        queue.publish(message, delay=seconds(30))

shop, mailer, redriver = Shop(), Mailer(), Redriver()
dead = Queue(to=redriver)
queue = Queue(to=mailer, max_retries=1, dead_letter_queue=dead)
assume(reliable=[shop])

@always
def one_card():
    """The gift card is sent at most once"""
    return len(mailer.cards) <= 1

@sometimes
def sends():
    """The gift card is sent"""
    return len(mailer.cards) == 1
