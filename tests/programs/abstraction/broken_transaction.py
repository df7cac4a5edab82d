"""A broken connection rolls a transfer back, or hides that it has committed."""
class Client(Node):
    outcome = None

    def main(self):
        try:
            with db.transaction() as tx:
                if tx.add("accounts", "ann", -1, minimum=0):
                    tx.add("accounts", "bob", 1)
            self.outcome = "committed"
        except Timeout:
            self.outcome = "unknown"
        except Failed:
            self.outcome = "aborted"

db = Database(accounts={"ann": 1, "bob": 0})
client = Client()

@always
def atomic():
    return sum(db.accounts.values()) == 1 and (client.outcome != "committed" or db.accounts["bob"] == 1)
