"""Can funds stay frozen after the wallet has acknowledged Cancel?"""

FIX = param(False)  # Store cancelled transactions on disk

class Checkout(Node):
    outcome = None

    def main(self):
        try:
            is_frozen = wallet.reserve("t1", 40)
        except Timeout:
            is_frozen = False
        while self.outcome is None:
            try:
                self.outcome = wallet.confirm("t1") if is_frozen else wallet.cancel("t1")
            except Timeout:
                sleep(seconds(1))

class Wallet(Node):
    frozen = durable({})
    spent = durable({})
    control = durable(set())
    cancelled = set()

    def reserve(self, tx, amount):
        if tx in self.cancelled or tx in self.control:
            return False
        if tx not in self.spent:
            self.frozen[tx] = amount
        return True

    def confirm(self, tx):
        if tx in self.frozen:
            self.spent[tx] = self.frozen.pop(tx)
        return "confirmed"

    def cancel(self, tx):
        self.frozen.pop(tx, None)
        self.cancelled.add(tx)
        if FIX:
            self.control.add(tx)
        return "cancelled"

checkout, wallet = Checkout(), Wallet()
assume(reliable=[checkout])

@always
def nothing_left_frozen():
    """A finished transaction has no frozen funds"""
    return checkout.outcome is None or len(wallet.frozen) == 0

@eventually
def finishes():
    """The transaction finishes"""
    return checkout.outcome is not None
