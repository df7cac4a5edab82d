# PostgreSQL's READ COMMITTED. A row's address is (table, key). A version is [row], or [] if there is no row.
class Database(Node):
    _sequence = durable(0)
    _open = {}  # Explicit transactions, by client and number
    _active = []  # Those and the single statements that are running

    def get(self, table, key, for_update=False, _tx=None):
        t = self._enter(_tx)
        version = self._lock(t, (table, key)) if for_update else self._read(t, (table, key))
        return self._leave(t, _tx, version[0] if version else None)

    def scan(self, table, where=None, _tx=None):
        t = self._enter(_tx)
        keys = [*rows(table), *[key for other, key in t["writes"] if other == table]]
        found = {key: row for key in keys for row in self._read(t, (table, key)) if self._matches([row], where, None)}
        return self._leave(t, _tx, found)

    def insert(self, table, key, row, if_absent=False, _tx=None):
        t = self._enter(_tx)
        self._wait(t, (table, key), "writes")
        is_absent = not self._read(t, (table, key))
        if is_absent:
            self._write(t, (table, key), [row])
        elif not if_absent:
            self._end(t)
            raise DuplicateKey(f"{key} is already in {table}")
        return self._leave(t, _tx, is_absent)

    def put(self, table, key, row, _tx=None):
        t = self._enter(_tx)
        self._wait(t, (table, key), "locks")
        self._write(t, (table, key), [row])
        return self._leave(t, _tx, None)

    def update(self, table, key, changes, where=None, _tx=None):
        t = self._enter(_tx)
        version = self._lock(t, (table, key), where)
        for row in version:
            are_columns = isinstance(row, dict) and isinstance(changes, dict)
            self._write(t, (table, key), [row | changes if are_columns else changes])
        return self._leave(t, _tx, bool(version))

    def add(self, table, key, amount, column=None, minimum=None, _tx=None):
        t = self._enter(_tx)
        version = self._lock(t, (table, key), None, None if minimum is None else (column, minimum - amount))
        for row in version:
            self._write(t, (table, key), [row + amount if column is None else row | {column: row[column] + amount}])
        return self._leave(t, _tx, bool(version))

    def delete(self, table, key, where=None, _tx=None):
        t = self._enter(_tx)
        version = self._lock(t, (table, key), where)
        if version:
            self._write(t, (table, key), [])
            t["deleted"].add((table, key))
        return self._leave(t, _tx, bool(version))

    def next_id(self, _tx=None):
        t = self._enter(_tx)
        self._sequence += 1
        return self._leave(t, _tx, self._sequence)

    def begin(self, _tx):
        self.rollback(_tx)
        self._open[sender(), _tx] = self._enter(None)

    def commit(self, _tx):
        self._commit(self._enter(_tx))
        del self._open[sender(), _tx]

    def rollback(self, _tx):
        if (sender(), _tx) in self._open:
            self._end(self._open.pop((sender(), _tx)))

    def _disconnected(self):
        for client, number in list(self._open):
            if client == sender():
                self.rollback(number)

    def _enter(self, number):
        if number is None:
            t = {"locks": set(), "writes": {}, "deleted": set(), "waits": None, "ended": False}
            self._active.append(t)
            return t
        t = self._open.get((sender(), number))
        # A connection runs one statement at a time, even if its client has stopped waiting.
        wait_until(lambda: not t or not t["waits"])
        if not t or t["ended"]:
            raise Failed("the transaction was rolled back")
        return t

    def _leave(self, t, number, result):
        if number is None:
            self._commit(t)
        return result

    def _commit(self, t):
        for (table, key), version in t["writes"].items():
            if version:
                rows(table)[key] = version[0]
            else:
                rows(table).pop(key, None)
        for other in self._active:
            if other["waits"] and other["waits"][0] in t["deleted"]:
                other["was_deleted"] = True
        self._end(t)

    def _end(self, t):
        t["ended"] = True
        self._active = [other for other in self._active if other is not t]

    def _read(self, t, address):
        table, key = address
        return t["writes"].get(address, [rows(table)[key]] if key in rows(table) else [])

    def _write(self, t, address, version):
        t["locks"].add(address)
        t["writes"][address] = version

    def _matches(self, version, where, floor):
        for row in version:
            if floor:
                return (row if floor[0] is None else row[floor[0]]) >= floor[1]
            if isinstance(where, dict):
                return all(row.get(column) == value for column, value in where.items())
            return where is None or row == where
        return False

    # Only a row that matches now is waited for. The condition is checked again on the version that the wait ends with.
    def _lock(self, t, address, where=None, floor=None):
        if not self._matches(self._read(t, address), where, floor) or self._wait(t, address, "locks"):
            return []
        t["locks"].add(address)
        version = self._read(t, address)
        return version if self._matches(version, where, floor) else []

    # Returns whether the row was deleted meanwhile.
    def _wait(self, t, address, conflict):
        t["waits"] = (address, conflict)
        if not wait_until(lambda: t["ended"] or not self._blocker(t), timeout=seconds(1)):
            other = t
            for _ in self._active:
                other = other and self._blocker(other)
                if other is t:
                    t["waits"] = None
                    self._end(t)
                    raise Deadlock("deadlock detected")
            wait_until(lambda: t["ended"] or not self._blocker(t))
        t["waits"] = None
        if t["ended"]:
            raise Failed("the transaction was rolled back")
        return t.pop("was_deleted", False)

    def _blocker(self, t):
        if t["waits"]:
            address, conflict = t["waits"]
            return next((other for other in self._active if other is not t and address in other[conflict]), None)
