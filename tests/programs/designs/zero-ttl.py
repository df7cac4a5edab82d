"""Can a replica keep a key whose TTL is zero?"""

class Client(Node):
    def main(self):
        primary.incr("a", px=ms(0))

primary = Redis()
replica = Redis(replica_of=primary)
client = Client()
assume(reliable=[primary, client])

@always
def holds():
    return "a" not in replica.data
