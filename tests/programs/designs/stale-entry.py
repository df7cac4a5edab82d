"""Does the cache agree with the database in the end? A crash of Redis only removes a stale entry."""


class Admin(Node):
    def main(self):
        while True:
            try:
                db.put("prices", "book", 20)
                return redis.delete("book")
            except Timeout:
                sleep(seconds(1))


admin = Admin()
db, redis = Database(prices={"book": 10}), Redis(data={"book": 10})
assume(faults=1)


@eventually
def agrees():
    return redis.data.get("book") in (None, db.prices["book"])
