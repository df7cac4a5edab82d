class Api(Node):
    def pay(self, order, amount):
        # 幂等键
        bank.charge(order, amount)
