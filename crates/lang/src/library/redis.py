class Redis(Node):
    data = {}
    role = "primary"
    persist = False
    replica_of = None
    _peer = None
    expires = {}
    _is_watching = False

    def main(self):
        if not restarted():
            return
        if self.role == "replica":
            self._peer.psync(wait=False)
        self._changed(None)

    def get(self, key):
        key = self._spelling(key, self.data)
        self._expire()
        return self.data.get(key)

    def set(self, key, value, nx=False, px=None, ex=None, xx=False):
        key = self._spelling(key, self.data)
        self._check_writable()
        if (ex is not None and px is not None) or (nx and xx):
            raise Failed("ERR syntax error")
        px = self._milliseconds(px) if ex is None else self._seconds(ex)
        if px is not None and px <= ms(0):
            raise Failed("ERR invalid expire time in 'set' command")
        if nx if key in self.data else xx:
            return False
        self.data[key] = value
        self.expires.pop(key, None)
        if px is not None:
            self.expires[key] = now() + px
        return self._changed(True)

    def incr(self, key, by=1, px=None):
        key = self._spelling(key, self.data)
        self._check_writable()
        value = self._integer(self.data.get(key, 0))
        if px is not None and key not in self.data:
            self.expires[key] = now() + self._milliseconds(px)
        self.data[key] = value + by
        return self._changed(value + by)

    def delete(self, key):
        key = self._spelling(key, self.data)
        self._check_writable()
        if key not in self.data:
            return False
        self._remove(key)
        return self._changed(True)

    def pexpire(self, key, px):
        key = self._spelling(key, self.data)
        self._check_writable()
        if key not in self.data:
            return False
        self.expires[key] = now() + self._milliseconds(px)
        return self._changed(True)

    def pttl(self, key):
        key = self._spelling(key, self.data)
        self._expire()
        return self.expires[key] - now() if key in self.expires else None

    def delete_if(self, key, value):
        return str(self.get(key)) == str(value) and self.delete(key)

    def expire_if(self, key, value, px):
        return str(self.get(key)) == str(value) and self.pexpire(key, px)

    def hset(self, key, field, value):
        fields = self._writable(key, {})
        field = self._spelling(field, fields)
        is_new = field not in fields
        fields[field] = value
        return self._store(key, fields, is_new)

    def hget(self, key, field):
        fields = self._container(key, {})
        return fields.get(self._spelling(field, fields))

    def hgetall(self, key):
        return self._container(key, {})

    def hdel(self, key, field):
        fields = self._writable(key, {})
        field = self._spelling(field, fields)
        existed = field in fields
        fields.pop(field, None)
        return self._store(key, fields, existed)

    def hincrby(self, key, field, by=1):
        fields = self._writable(key, {})
        field = self._spelling(field, fields)
        fields[field] = self._integer(fields.get(field, 0)) + by
        return self._store(key, fields, fields[field])

    def lpush(self, key, value):
        items = [value] + self._writable(key, [])
        return self._store(key, items, len(items))

    def rpush(self, key, value):
        items = self._writable(key, []) + [value]
        return self._store(key, items, len(items))

    def lpop(self, key):
        items = self._writable(key, [])
        return self._store(key, items, items.pop(0) if items else None)

    def rpop(self, key):
        items = self._writable(key, [])
        return self._store(key, items, items.pop() if items else None)

    def lmove(self, source, destination):
        source = self._spelling(source, self.data)
        destination = self._spelling(destination, self.data)
        if self._writable(source, []):
            items = self._container(destination, [])
            items.append(self.data[source].pop(0))
            self.data[destination] = items
            return self._store(source, self.data[source], items[-1])

    def lrem(self, key, value):
        items = self._writable(key, [])
        kept = [item for item in items if str(item) != str(value)]
        return self._store(key, kept, len(items) - len(kept))

    def lrange(self, key, start=0, stop=-1):
        return self._container(key, [])[start:stop + 1 or None]

    def llen(self, key):
        return len(self._container(key, []))

    def zadd(self, key, member, score, nx=False):
        pairs = self._pairs(self._writable(key, set()))
        member = self._spelling(member, [own for score, own in pairs])
        old = {pair for pair in pairs if pair[1] == member}
        return self._store(key, pairs if old and nx else pairs - old | {(score, member)}, not old)

    def zrem(self, key, member):
        pairs = self._pairs(self._writable(key, set()))
        member = self._spelling(member, [own for score, own in pairs])
        kept = {pair for pair in pairs if pair[1] != member}
        return self._store(key, kept, len(kept) < len(pairs))

    def zscore(self, key, member):
        pairs = self._pairs(self._container(key, set()))
        member = self._spelling(member, [own for score, own in pairs])
        return next((score for score, own in pairs if own == member), None)

    def zrangebyscore(self, key, low=None, high=None, limit=None):
        if limit is not None and limit < 0:
            limit = None
        if low == "-inf":
            low = None
        if high in ("+inf", "inf"):
            high = None
        pairs = self._ranked(key)
        return [own for score, own in pairs if (low is None or low <= score) and (high is None or score <= high)][:limit]

    def zpopmin(self, key):
        pairs = self._pairs(self._writable(key, set()))
        for score, member in self._ranked(key):
            return self._store(key, pairs - {(score, member)}, (member, score))

    def zcard(self, key):
        return len(self._pairs(self._container(key, set())))

    def decr(self, key, by=1):
        return self.incr(key, -by)

    def incrby(self, key, amount):
        return self.incr(key, amount)

    def decrby(self, key, amount):
        return self.incr(key, -amount)

    def exists(self, key):
        self._expire()
        return self._spelling(key, self.data) in self.data

    def setnx(self, key, value):
        return self.set(key, value, nx=True)

    def setex(self, key, time, value):
        return self.set(key, value, ex=time)

    def expire(self, key, time, nx=False):
        self._check_writable()
        return not (nx and self._spelling(key, self.data) in self.expires) and self.pexpire(key, self._seconds(time))

    def ttl(self, key):
        left = self.pttl(key)
        if left is None:
            return -1 if self.exists(key) else -2
        return (left // ms(1) + 500) // 1000

    def sadd(self, key, member):
        members = self._members(self._writable(key, set()))
        member = self._member(member, members)
        return self._store(key, members | {member}, member not in members)

    def srem(self, key, member):
        members = self._members(self._writable(key, set()))
        member = self._member(member, members)
        return self._store(key, members - {member}, member in members)

    def sismember(self, key, member):
        members = self.smembers(key)
        return self._member(member, members) in members

    def smembers(self, key):
        return self._members(self._container(key, set()))

    def scard(self, key):
        return len(self.smembers(key))

    # The caller's node answers this one itself.
    def pipeline(self, transaction=True): pass

    # A command that fails undoes nothing. The replica gets all changes together.
    def multi(self, commands=None):
        peer, self._peer = self._peer, None
        results, error = [], None
        for command in commands:
            try:
                results.append(self._apply(command))
            except Failed as failure:
                error = error or str(failure)
        self._peer = peer
        self._changed(None)
        if error:
            raise Failed(error)
        return results

    # The interpreter calls the command's own method instead.
    def _apply(self, command): pass

    @action
    def failover(self):
        if self.role == "replica" and self.replica_of:
            self.role = "primary"
            self._peer.replicaof(wait=False)
            switch_master(self._peer)

    def replicaof(self):
        self.role = "replica"
        self._peer.psync(wait=False)

    def psync(self):
        self._changed(None)

    def replicate(self, data, _expires):
        if self.role == "replica":
            self.data, self.expires = data, _expires
            self._changed(None)
        elif self.replica_of:
            # The old primary has missed the failover.
            self._peer.replicaof(wait=False)

    def _check_writable(self):
        self._expire()
        if self.role == "replica":
            raise Failed("READONLY")

    def _integer(self, value):
        try:
            # Redis stores strings, and counts those that are an integer's usual form.
            if isinstance(value, str) and str(int(value)) == value:
                value = int(value)
        except ValueError:
            pass
        if not isinstance(value, int):
            raise Failed("ERR value is not an integer")
        return value

    def _seconds(self, time):
        return seconds(time) if isinstance(time, int) else time

    def _milliseconds(self, time):
        return ms(time) if isinstance(time, int) else time

    # To Redis, 7 and "7" are one key, field or member. It keeps the form in which it was first stored.
    def _spelling(self, key, data):
        if isinstance(key, int) and str(key) in data:
            return str(key)
        if isinstance(key, str) and key not in data and key.removeprefix("-").isdigit():
            return next((own for own in data if isinstance(own, int) and str(own) == key), key)
        return key

    # A hash is a dict, a list a list, and a sorted set a set of (score, member).
    def _container(self, key, empty):
        key = self._spelling(key, self.data)
        self._expire()
        value = self.data.get(key, empty)
        kinds = [(isinstance(each, dict), isinstance(each, list), isinstance(each, set)) for each in (value, empty)]
        if kinds[0] != kinds[1]:
            raise Failed("WRONGTYPE")
        return value

    def _writable(self, key, empty):
        self._check_writable()
        return self._container(key, empty)

    # Only a sorted set holds tuples.
    def _pairs(self, container):
        if container and not isinstance(next(iter(container)), tuple):
            raise Failed("WRONGTYPE")
        return container

    def _members(self, container):
        if container and isinstance(next(iter(container)), tuple):
            raise Failed("WRONGTYPE")
        return container

    def _member(self, member, container):
        return self._spelling(str(member) if isinstance(member, tuple) else member, container)

    def _ranked(self, key):
        return sorted(self._pairs(self._container(key, set())), key=lambda pair: (pair[0], str(pair[1])))

    # Redis has no empty containers.
    def _store(self, key, container, result):
        key = self._spelling(key, self.data)
        if container:
            self.data[key] = container
        elif key in self.data:
            self._remove(key)
        return self._changed(result)

    def _remove(self, key):
        del self.data[key]
        self.expires.pop(key, None)

    def _expire(self):
        for key in [key for key, at in self.expires.items() if at <= now()]:
            self._remove(key)

    def _changed(self, result):
        if self._peer and self.role == "primary":
            self._peer.replicate(self.data, self.expires, wait=False)
        if self.expires and not self._is_watching:
            self._is_watching = True
            self._watch(wait=False)
        return result

    def _watch(self):
        self._expire()
        while self.expires:
            first = min(self.expires.values())
            wait_until(lambda: min(self.expires.values(), default=None) != first, timeout=first - now())
            self._expire()
        self._is_watching = False
