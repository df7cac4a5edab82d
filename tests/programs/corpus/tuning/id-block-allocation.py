"""Do services that reserve IDs in blocks of ten ever share a block?"""

FIX = param(False)  # Advance and read the counter in one transaction
BLOCK = 10

class Service(Node):
    reservations = durable(0)
    issued = durable([])

    def main(self):
        sleep(seconds(self.number))
        try:
            end = self.reserve()
        except (Timeout, Failed):
            return
        self.issued.extend([end - BLOCK, end - BLOCK + 1])

    def reserve(self):
        if FIX:
            with db.transaction() as tx:
                tx.add("sequences", "orders", BLOCK)
                end = tx.get("sequences", "orders")
            self.reservations += 1
            return end
        db.add("sequences", "orders", BLOCK)
        self.reservations += 1
        return db.get("sequences", "orders")

services, db = many(Service, 2), Database(sequences={"orders": 0})

@always
def distinct_ids():
    """No ID is issued twice"""
    ids = [each for service in services for each in service.issued]
    return len(set(ids)) == len(ids)

@sometimes
def both_issue():
    """Both services issue IDs"""
    return all(len(service.issued) > 0 for service in services)
