"""Does an editor see their own change, if the web server's cache is keyed by a generation number?"""

FIX = param(False)  # Keep the generation in the database

class Editor(Node):
    saved = 0
    busy = False
    lag = 0
    views = 0

    def main(self):
        for visit in range(3):
            expected = self.saved
            try:
                self.lag = max(self.lag, expected - web.page())
                self.views += 1
            except (Timeout, Failed):
                pass
            sleep(seconds(5))

    @action
    def edit(self):
        if self.busy:
            return
        self.busy = True
        db.add("pages", "home", 1)
        if FIX:
            db.add("generations", "home", 1)
        else:
            redis.incr("generation")
        self.saved += 1
        self.busy = False

class Web(Node):
    rendered = {}

    def page(self):
        generation = db.get("generations", "home") if FIX else redis.get("generation")
        if generation not in self.rendered:
            self.rendered[generation] = db.get("pages", "home")
        return self.rendered[generation]

editor, web, redis = Editor(), Web(), Redis()
db = Database(pages={"home": 0}, generations={"home": 0})
assume(reliable=[editor])

@always
def read_your_writes():
    """A page shows every edit that was saved before it was requested"""
    return editor.lag == 0

@sometimes
def renders():
    """A page is rendered"""
    return editor.views > 0
