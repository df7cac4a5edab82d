"""Is a coupon credited once if MySQL validates it and Redis remembers its use?"""

FIX = param(False)  # Normalize the code first


class Shop(Node):
    credited = durable(0)

    def main(self):
        for typed in ["SAVE10", "save10"]:
            code = typed.upper() if FIX else typed
            amount = db.get("coupons", code)
            if amount is not None and redis.sadd("used", code):
                self.credited += amount


shop, redis = Shop(), Redis()
db = Database(engine="mysql", coupons={"SAVE10": 10})
assume(faults=0)


@always
def credited_once():
    return shop.credited <= 10
