class Redis(Node):
    data = {}
    role = "primary"
    persist = False
    replica_of = None
    _peer = None
    expires = {}
    _is_watching = False
    appendfsync = "everysec"

    def main(self):
        if not restarted():
            return
        if self.role == "replica":
            self._peer.psync(wait=False)
        self._changed(None)

    # The commands have redis-py's signatures. A last parameter called names, keys or values stands for *names, *keys or *values.
    # stored() marks a result that redis-py would return as a string, and as_score() one that it would return as a float.
    def get(self, name):
        name = self._spelling(name, self.data)
        self._expire()
        return stored(self.data.get(name))

    def set(self, name, value, ex=None, px=None, nx=False, xx=False):
        name = self._spelling(name, self.data)
        self._check_writable()
        if (ex is not None and px is not None) or (nx and xx):
            raise Failed("ERR syntax error")
        px = self._milliseconds(px) if ex is None else self._seconds(ex)
        if px is not None and px <= ms(0):
            raise Failed("ERR invalid expire time in 'set' command")
        if nx if name in self.data else xx:
            return None
        self.data[name] = value
        self.expires.pop(name, None)
        if px is not None:
            self.expires[name] = now() + px
        return self._changed(True)

    def setnx(self, name, value):
        return bool(self.set(name, value, nx=True))

    def setex(self, name, time, value):
        return self.set(name, value, ex=time)

    def exists(self, names):
        self._expire()
        return sum(self._spelling(name, self.data) in self.data for name in names)

    def delete(self, names):
        self._check_writable()
        size = len(self.data)
        for name in names:
            name = self._spelling(name, self.data)
            if name in self.data:
                self._remove(name)
        return self._changed(size - len(self.data)) if len(self.data) < size else 0

    def incr(self, name, amount=1, px=None):
        name = self._spelling(name, self.data)
        self._check_writable()
        value = self._sum(self.data.get(name, 0), amount)
        if px is not None and name not in self.data:
            self.expires[name] = now() + self._milliseconds(px)
        self.data[name] = value
        return self._changed(int(value))

    def decr(self, name, amount=1):
        return self.incr(name, -self._integer(amount))

    def incrby(self, name, amount=1):
        return self.incr(name, amount)

    def decrby(self, name, amount=1):
        return self.decr(name, amount)

    def pexpire(self, name, time, nx=False, xx=False):
        name = self._spelling(name, self.data)
        self._check_writable()
        if nx and xx:
            raise Failed("ERR NX and XX, GT or LT options at the same time are not compatible")
        if name not in self.data or (nx if name in self.expires else xx):
            return False
        self.expires[name] = now() + self._milliseconds(time)
        return self._changed(True)

    def expire(self, name, time, nx=False, xx=False):
        return self.pexpire(name, self._seconds(time), nx, xx)

    def pttl(self, name):
        name = self._spelling(name, self.data)
        self._expire()
        if name in self.expires:
            return (self.expires[name] - now()) // ms(1)
        return -1 if name in self.data else -2

    def ttl(self, name):
        left = self.pttl(name)
        return left if left < 0 else (left + 500) // 1000

    def delete_if(self, name, value):
        return str(self.get(name)) == str(value) and self.delete(name) == 1

    def expire_if(self, name, value, px):
        return str(self.get(name)) == str(value) and self.pexpire(name, px)

    def hset(self, name, key=None, value=None, mapping=None):
        fields = self._writable(name, {})
        size = len(fields)
        if key is not None:
            fields[self._spelling(key, fields)] = value
        for key, value in (mapping or {}).items():
            fields[self._spelling(key, fields)] = value
        return self._store(name, fields, len(fields) - size)

    def hget(self, name, key):
        fields = self._container(name, {})
        return stored(fields.get(self._spelling(key, fields)))

    def hgetall(self, name):
        return {stored(key): stored(value) for key, value in self._container(name, {}).items()}

    def hdel(self, name, keys):
        fields = self._writable(name, {})
        size = len(fields)
        for key in keys:
            fields.pop(self._spelling(key, fields), None)
        return self._store(name, fields, size - len(fields))

    def hincrby(self, name, key, amount=1):
        fields = self._writable(name, {})
        key = self._spelling(key, fields)
        fields[key] = self._sum(fields.get(key, 0), amount)
        return self._store(name, fields, int(fields[key]))

    def lpush(self, name, values):
        items = list(reversed(values)) + self._writable(name, [])
        return self._store(name, items, len(items))

    def rpush(self, name, values):
        items = self._writable(name, []) + list(values)
        return self._store(name, items, len(items))

    def lpop(self, name, count=None):
        return self._pop(name, count, 0)

    def rpop(self, name, count=None):
        return self._pop(name, count, -1)

    def lmove(self, first_list, second_list, src="LEFT", dest="RIGHT"):
        if src.upper() not in ("LEFT", "RIGHT") or dest.upper() not in ("LEFT", "RIGHT"):
            raise Failed("ERR syntax error")
        source = self._writable(first_list, [])
        if not source:
            return None
        destination = self._container(second_list, [])
        item = source.pop(0 if src.upper() == "LEFT" else -1)
        destination.insert(0 if dest.upper() == "LEFT" else len(destination), item)
        self.data[self._spelling(second_list, self.data)] = destination
        return self._store(first_list, source, stored(item))

    def lrem(self, name, count, value):
        count = self._integer(count)
        items = self._writable(name, [])
        found = [index for index, item in enumerate(items) if str(item) == str(value)]
        found = found[count:] if count < 0 else found[:count or None]
        return self._store(name, [item for index, item in enumerate(items) if index not in found], len(found))

    def lrange(self, name, start=0, end=-1):
        return [stored(item) for item in self._container(name, [])[self._integer(start):self._integer(end) + 1 or None]]

    def llen(self, name):
        return len(self._container(name, []))

    def sadd(self, name, values):
        members = self._members(self._writable(name, set()))
        size = len(members)
        for value in values:
            members.add(self._member(value, members))
        return self._store(name, members, len(members) - size)

    def srem(self, name, values):
        members = self._members(self._writable(name, set()))
        size = len(members)
        for value in values:
            members.discard(self._member(value, members))
        return self._store(name, members, size - len(members))

    def sismember(self, name, value):
        members = self._members(self._container(name, set()))
        return int(self._member(value, members) in members)

    def smembers(self, name):
        return {stored(member) for member in self._members(self._container(name, set()))}

    def scard(self, name):
        return len(self._members(self._container(name, set())))

    # The client refuses incr, which is here for the positions of gt and lt.
    def zadd(self, name, mapping, nx=False, xx=False, ch=False, incr=False, gt=False, lt=False):
        if not mapping or (nx and xx) or bool(nx) + bool(gt) + bool(lt) > 1:
            raise Failed("ERR syntax error")
        pairs = self._pairs(self._writable(name, set()))
        count = 0
        for member, score in mapping.items():
            score = int(score.removesuffix(".0")) if isinstance(score, str) else score
            old = self._find(member, pairs)
            if old is None and not xx:
                pairs.add((score, member))
                count += 1
            elif old and not nx and not (gt and score <= old[0]) and not (lt and score >= old[0]):
                pairs = pairs - {old} | {(score, old[1])}
                count += bool(ch and score != old[0])
        return self._store(name, pairs, count)

    def zrem(self, name, values):
        pairs = self._pairs(self._writable(name, set()))
        members = [own for score, own in pairs]
        removed = [self._spelling(value, members) for value in values]
        kept = {pair for pair in pairs if pair[1] not in removed}
        return self._store(name, kept, len(pairs) - len(kept))

    def zscore(self, name, value):
        pair = self._find(value, self._pairs(self._container(name, set())))
        return pair and as_score(pair[0])

    def zrangebyscore(self, name, min="-inf", max="+inf", start=None, num=None, withscores=False):
        pairs = [pair for pair in self._ranked(name) if self._is_within(pair[0], min, True) and self._is_within(pair[0], max, False)]
        if start is not None:
            start, num = self._integer(start), self._integer(num)
            pairs = [] if start < 0 else pairs[start:None if num < 0 else start + num]
        return [(stored(member), as_score(score)) if withscores else stored(member) for score, member in pairs]

    def zpopmin(self, name, count=None):
        count = self._count(count)
        pairs = self._pairs(self._writable(name, set()))
        lowest = self._ranked(name)[:count]
        if not lowest:
            return []
        kept = {pair for pair in pairs if pair[1] not in [member for score, member in lowest]}
        return self._store(name, kept, [(stored(member), as_score(score)) for score, member in lowest])

    def zcard(self, name):
        return len(self._pairs(self._container(name, set())))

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

    # A counter that was stored as a string stays one.
    def _sum(self, value, amount):
        total = self._integer(value) + self._integer(amount)
        return str(total) if isinstance(value, str) else total

    def _count(self, count):
        count = 1 if count is None else self._integer(count)
        if count < 0:
            raise Failed("ERR value is out of range, must be positive")
        return count

    def _seconds(self, time):
        return seconds(self._integer(time)) if isinstance(time, int) or isinstance(time, str) else time

    def _milliseconds(self, time):
        return ms(self._integer(time)) if isinstance(time, int) or isinstance(time, str) else time

    # To Redis, 7 and "7" are one key, field or member. It keeps the form in which it was first stored.
    def _spelling(self, key, data):
        if isinstance(key, int) and str(key) in data:
            return str(key)
        if isinstance(key, str) and key not in data:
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

    def _pop(self, key, count, end):
        most = self._count(count)
        items = self._writable(key, [])
        popped = [stored(items.pop(end)) for item in items[:most]]
        if count is None:
            return self._store(key, items, popped[0] if popped else None)
        return self._store(key, items, popped if popped or items else None)

    def _find(self, member, pairs):
        member = self._spelling(member, [own for score, own in pairs])
        return next((pair for pair in pairs if pair[1] == member), None)

    # "(" excludes the bound itself.
    def _is_within(self, score, bound, is_lower):
        is_open = False
        if isinstance(bound, str):
            is_open, bound = bound.startswith("("), bound.removeprefix("(")
            if bound.endswith("inf"):
                return is_lower == (bound == "-inf")
            bound = int(bound.removesuffix(".0"))
        if bound == 0 and not isinstance(score, int):
            # A real timestamp is positive.
            return is_lower
        low, high = (bound, score) if is_lower else (score, bound)
        return low < high if is_open else low <= high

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
