"""Is every acknowledged sale stored, if the ledger skips the duplicates in a batch?"""

FIX = param(False)  # Insert with ON CONFLICT DO NOTHING

class Terminal(Node):
    pending = []
    acknowledged = set()

    def main(self):
        for sale in ["s1", "s2", "s3"]:
            self.pending.append(sale)
            try:
                ledger.ingest(self.pending, timeout=seconds(2))
                self.acknowledged.update(self.pending)
                self.pending = []
            except (Timeout, Failed):
                pass
            sleep(seconds(5))

class Ledger(Node):
    def ingest(self, sales):
        with db.transaction() as tx:
            for sale in reversed(sales):
                try:
                    tx.insert("inbox", sale, {"cents": 250}, if_absent=FIX)
                except DuplicateKey:
                    print(f"{sale} is already stored")

terminal, ledger, db = Terminal(), Ledger(), Database(inbox={})
assume(reliable=[terminal])

@always
def stored():
    """Every acknowledged sale is stored"""
    return all(sale in db.inbox for sale in terminal.acknowledged)

@sometimes
def acknowledges():
    """Every sale is acknowledged"""
    return len(terminal.acknowledged) == 3
