"""Does an idempotency key in Redis keep a retried payment from debiting the wallet twice?"""

FIX = param(False)  # Claim the key in the database

class Client(Node):
    def main(self):
        for attempt in range(3):
            try:
                api.pay("key-1", 30)
                return
            except (Timeout, Failed):
                sleep(seconds(2))

class Api(Node):
    def pay(self, key, amount):
        if FIX:
            is_first = db.insert("claims", key, amount, if_absent=True)
        else:
            is_first = redis.set(f"claim:{key}", amount, nx=True)
        if is_first:
            db.add("wallets", "ann", -amount)
        return "accepted"

client, api, redis = Client(), Api(), Redis()
db = Database(wallets={"ann": 100}, claims={})
assume(reliable=[client])

@always
def debited_once():
    """The wallet is debited at most once"""
    return db.wallets["ann"] >= 70

@sometimes
def debits():
    """The payment goes through"""
    return db.wallets["ann"] == 70
