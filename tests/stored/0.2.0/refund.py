"""Can a retry refund an order twice? 重试会重复退款吗？"""

# Ask Dana before changing the timeout.
SEND_KEY = param(False)  # Fix: reuse the order's ID as the idempotency key


class Shop(Node):
    def main(self):
        for attempt in range(2):
            try:
                ledger.put("refunds", "order-7", {"state": "asked"})
                bank.refund(key="order-7" if SEND_KEY else unique())
                return
            except Timeout:
                pass


class Bank(Node):
    refunds = durable(set())

    def refund(self, key):
        self.refunds.add(key)


shop, bank, ledger = Shop(), Bank(), Database(refunds={})


@always
def refunded_at_most_once():
    """No order is refunded twice"""
    return len(bank.refunds) <= 1
# Seen on Monday.
