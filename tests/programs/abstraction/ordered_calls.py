"""A node's calls share one ordered connection, whose oldest request can outlive it."""
class Editor(Node):
    has_failed = False

    def main(self):
        server.update(1, wait=False)
        sleep(ms(50))
        try:
            server.update(2)
        except Timeout:
            self.has_failed = True

class Server(Node):
    version = 0
    went_back = False

    def update(self, version):
        self.went_back = self.went_back or version < self.version
        self.version = version

editor, server = Editor(), Server()
assume(reliable=[editor], ordered=[editor])

@always
def in_order():
    return not server.went_back or (editor.has_failed and server.version == 1)
