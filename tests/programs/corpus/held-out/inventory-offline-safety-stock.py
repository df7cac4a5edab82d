"""Can stores oversell if one that finds itself offline may promise the one unit of safety stock?"""

FIX = param(False)  # Assign the safety stock to the first store
UNITS = 2

class Store(Node):
    promised = durable(False)

    def main(self):
        sleep(seconds(self.number * 2))
        if self.promised:
            return
        try:
            self.promised = warehouse.allocate(self.name)
        except Timeout:
            is_offline = len(self.peers.ping()) == 0
            self.promised = is_offline and (not FIX or self.number == 1)

    def ping(self):
        return True

class Warehouse(Node):
    allocated = durable(set())

    def main(self):
        self.allocate("web shop")

    def allocate(self, buyer):
        if len(self.allocated) < UNITS - 1:
            self.allocated.add(buyer)
        return buyer in self.allocated

stores, warehouse = many(Store, 2), Warehouse()

@always
def within_stock():
    """No more units are promised than exist"""
    return len(warehouse.allocated.union({s.name for s in stores if s.promised})) <= UNITS

@eventually
def allocates():
    """The regular stock is allocated"""
    return len(warehouse.allocated) == UNITS - 1
