"""A retry must not take the response to an earlier call."""
class Client(Node):
    answers = {}

    def main(self):
        for attempt in [1, 2]:
            try:
                self.answers[attempt] = server.swap(attempt)
            except Timeout:
                pass

class Server(Node):
    last = 0

    def swap(self, value):
        old = self.last
        self.last = value
        return (old, value)

client = Client()
server = Server()

@always
def answers_match():
    return server.last <= 2 and all(answer[1] == attempt for attempt, answer in client.answers.items())
