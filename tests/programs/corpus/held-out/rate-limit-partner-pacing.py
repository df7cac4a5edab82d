"""Does a crawler that waits 10.5 seconds between calls stay within a partner's limit of one call in ten?"""

FIX = param(False)  # Wait twice the interval
INTERVAL = seconds(10)

class Crawler(Node):
    page = durable(0)

    def main(self):
        while self.page < 3:
            sleep(INTERVAL * 2 if FIX else INTERVAL + ms(500))
            self.page += 1
            try:
                partner.fetch(self.page)
            except Timeout:
                print(f"skipped page {self.page}")

class Partner(Node):
    calls = {}

    def fetch(self, page):
        self.calls.setdefault(page, now())
        return "listing"

crawler, partner = Crawler(), Partner()
assume(reliable=[partner], max_delay=ms(300))

@always
def paced():
    """The partner gets at most one new request in ten seconds"""
    times = sorted(partner.calls.values())
    return all(b - a >= INTERVAL for a, b in zip(times, times[1:]))

@sometimes
def crawls():
    """Every page is fetched"""
    return len(partner.calls) == 3
