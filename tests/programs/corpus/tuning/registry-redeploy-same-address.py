"""Is an instance listed after a redeployment that reuses its address?"""

FIX = param(False)  # Deregister only the generation that is shutting down

class Registry(Node):
    endpoints = durable({})

    def register(self, address, generation):
        self.endpoints[address] = max(generation, self.endpoints.get(address, 0))

    def deregister(self, address, generation):
        if not FIX or self.endpoints.get(address) == generation:
            self.endpoints.pop(address, None)

class Service(Node):
    generation = durable(0)
    ready = False

    def main(self):
        self.generation += 1
        while not self.ready:
            try:
                registry.register("10.0.0.7", self.generation)
                self.ready = True
            except Timeout:
                sleep(seconds(1))

    @action
    def redeploy(self):
        if not self.ready:
            return
        self.ready = False
        try:
            registry.deregister("10.0.0.7", self.generation)
        except Timeout:
            print("shutting down anyway")
        sleep(seconds(2))
        self.main()

service, registry = Service(), Registry()

@always
def ready_is_listed():
    """An instance that reports ready is in the registry"""
    return not service.ready or "10.0.0.7" in registry.endpoints
