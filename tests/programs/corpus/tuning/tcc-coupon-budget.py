"""Can Cancel give a campaign more budget than it started with?"""

FIX = param(False)  # Return only what Try has deducted
BUDGET = 100

class Shop(Node):
    finished = False

    def main(self):
        try:
            decision = "confirmed" if campaign.reserve("t1", 15) else "cancelled"
        except (Timeout, Failed):
            decision = "cancelled"
        while not self.finished:
            try:
                campaign.settle("t1", 15, decision)
                self.finished = True
            except (Timeout, Failed):
                sleep(seconds(2))

class Campaign(Node):
    def reserve(self, key, amount):
        with db.transaction() as tx:
            if not tx.insert("control", key, "tried", if_absent=True):
                return tx.get("control", key) != "cancelled"
            tx.add("budgets", "spring", -amount)
        return True

    def settle(self, key, amount, decision):
        with db.transaction() as tx:
            tx.insert("control", key, "empty", if_absent=True)
            state = tx.get("control", key, for_update=True)
            if state == decision:
                return
            tx.put("control", key, decision)
            if decision == "cancelled" and (not FIX or state == "tried"):
                tx.add("budgets", "spring", amount)

shop, campaign = Shop(), Campaign()
db = Database(budgets={"spring": BUDGET}, control={})
assume(reliable=[shop])

@always
def budget_bounded():
    """The budget never grows"""
    return db.budgets["spring"] <= BUDGET

@eventually
def settles():
    """The transaction is settled"""
    return shop.finished
