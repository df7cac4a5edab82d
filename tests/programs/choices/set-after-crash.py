"""Does a job that saves its position in a set skip an item after a restart?"""

FIX = param(False)  # Sort the items


class Job(Node):
    position = durable(0)
    handled = durable(set())

    def main(self):
        items = {"a", "b"}
        for item in (sorted(items) if FIX else list(items))[self.position :]:
            self.handled.add(item)
            self.position += 1
            sleep(seconds(1))


job = Job()
assume(faults=1)


@always
def skips_nothing():
    return len(job.handled) == job.position
