"""Are the welcome mails sent in order?"""

class Mailer(Node):
    sent = durable([])

    def main(self):
        for user in {1, 2}:
            self.sent.append(user)

mailer = Mailer()

@always
def in_order():
    return mailer.sent == sorted(mailer.sent)
