"""Seata AT: each branch commits at once. Can the order still be rolled back?"""

DECLINE = param(False)  # Payments rejects every order
OUTSIDE = param("none", "write", "read")  # a job outside any global transaction
CHECK_LOCK = param(False)  # the job uses @GlobalLock and SELECT FOR UPDATE
DATA_VALIDATION = param(True)  # compare the row with its after image before undoing
GLOBAL_TIMEOUT = param(seconds(60))  # then the TC rolls an open transaction back
SERVICES = param(2, range(2, 4))  # each has its own database
ORDERS = param(1, range(1, 101))  # one global transaction each
AT_ONCE = param(1, range(1, 9))  # concurrent orders
ROWS = param(1, range(1, 11))  # products: one row each in every database
MISTAKE = param("none", "no-global-lock", "no-marker")  # a deliberate bug

TM_TIMEOUT = seconds(30)  # for the TM's requests to the TC
RPC_TIMEOUT = seconds(15)  # between the TC and a service
TM_ATTEMPTS = 5  # to commit or to roll back
LOCK_RETRIES = 30  # client.rm.lock.retryTimes
LOCK_RETRY_INTERVAL = ms(10)  # client.rm.lock.retryInterval
INITIAL_VALUE = 100  # of every row


class TM(Node):  # transaction manager: the method with @GlobalTransactional
    result = None

    def main(self):
        for first in range(AT_ONCE):
            self.place_orders(first, wait=False)

    def place_orders(self, first):
        for order in range(first, ORDERS, AT_ONCE):
            xid = tc.global_begin(timeout=TM_TIMEOUT)
            try:
                for service in services:
                    service.update(xid, order % ROWS)
                self.result = self.finish(xid, commit=True)
            except (Failed, Timeout):
                self.result = self.finish(xid, commit=False)

    def finish(self, xid, commit):
        for attempt in range(TM_ATTEMPTS):
            try:
                if commit:
                    return tc.global_commit(xid, timeout=TM_TIMEOUT)
                return tc.global_rollback(xid, timeout=TM_TIMEOUT)
            except Timeout:
                continue


class RM(Node):  # resource manager: a service with its database
    change = 0  # what an order adds to its row
    rows = durable([INITIAL_VALUE] * ROWS)
    undo_log = durable({})  # XID: (before image, after image)
    markers = durable(set())  # XIDs whose undo log has the status GlobalFinished
    restocked = durable([0] * ROWS)  # only for the properties
    row_locks = set()

    def wait_for_global_lock(self, row, xid=None):
        for attempt in range(1 + LOCK_RETRIES):
            wait_until(lambda: row not in self.row_locks)
            self.row_locks.add(row)
            try:
                if self.ask_for_global_lock(row, xid):
                    return
            finally:  # the local transaction commits or rolls back in this step
                self.row_locks.remove(row)
            sleep(LOCK_RETRY_INTERVAL)
        raise Failed("lock wait timeout")

    def ask_for_global_lock(self, row, xid):
        key = (self, row)
        if xid:
            return tc.branch_register(xid, key, timeout=RPC_TIMEOUT)
        return tc.lock_query(key, timeout=RPC_TIMEOUT)  # only checks that it is free

    def update(self, xid, row):  # phase one
        if DECLINE and self == payments:
            raise Failed("declined")
        self.wait_for_global_lock(row, xid)
        if xid in self.markers:
            raise DuplicateKey("already rolled back")
        before = self.rows[row]
        self.undo_log[xid] = (before, before + self.change)
        self.rows[row] += self.change  # one local commit, with the undo log

    def branch_commit(self, xid):
        self.undo_log.pop(xid, None)

    def branch_rollback(self, xid, row):
        wait_until(lambda: xid not in self.undo_log or row not in self.row_locks)
        if xid in self.undo_log:
            before, after = self.undo_log[xid]
            if DATA_VALIDATION and self.rows[row] not in (before, after):
                return False  # it matches neither image: a dirty write
            self.rows[row] = before  # the before image
            del self.undo_log[xid]
        elif MISTAKE != "no-marker":
            self.markers.add(xid)  # phase one may still be running
        return True

    def select(self, row):
        if CHECK_LOCK:  # FOR UPDATE
            self.wait_for_global_lock(row)
        return self.rows[row]

    def restock(self, row, units):
        self.select(row)
        wait_until(lambda: row not in self.row_locks)
        self.rows[row] += units
        self.restocked[row] += units


class TC(Node):  # transaction coordinator: the Seata server
    status = durable({})
    deadlines = durable({})  # of undecided transactions
    branches = durable({})  # XID: the (service, row) pairs that a rollback must undo
    locks = durable({})  # the global locks; (service, row): XID
    committed = durable([])  # only for the properties

    def main(self):
        for xid in self.status:
            self.phase_two(xid, wait=False)

    def global_begin(self):
        xid = len(self.status) + 1
        self.status[xid] = "Begin"
        self.branches[xid] = []
        self.deadlines[xid] = now() + GLOBAL_TIMEOUT
        self.phase_two(xid, wait=False)
        return xid

    def lock_query(self, key):
        return key not in self.locks

    def branch_register(self, xid, key):
        if self.status[xid] != "Begin" or key in self.branches[xid]:
            raise Failed("branch rejected")
        if key in self.locks:
            return False  # LockKeyConflict
        if MISTAKE != "no-global-lock":
            self.locks[key] = xid
        self.branches[xid].append(key)
        return True

    def global_commit(self, xid):
        if self.deadlines.pop(xid, None) is not None:
            self.status[xid] = "Committed"
            self.committed += self.branches.pop(xid)
            self.locks = {key: holder for key, holder in self.locks.items() if holder != xid}
        return xid, self.status[xid]

    def global_rollback(self, xid):
        if self.deadlines.pop(xid, None) is not None:
            self.status[xid] = "Rollbacking"  # wakes phase_two
        wait_until(lambda: self.status[xid] != "Rollbacking", timeout=RPC_TIMEOUT)
        return xid, self.status[xid]

    def phase_two(self, xid):
        left = max(self.deadlines.get(xid, now()) - now(), ms(0))
        if not wait_until(lambda: xid not in self.deadlines, timeout=left):
            del self.deadlines[xid]
            self.status[xid] = "Rollbacking"  # the global timeout
        if self.status[xid] == "Committed":
            self.commit_branches(xid)
        else:
            self.roll_back_branches(xid)

    def commit_branches(self, xid):
        sleep(seconds(1))  # asynchronous: only the undo logs are left to delete
        for service in services:
            service.branch_commit(xid, timeout=RPC_TIMEOUT)

    def roll_back_branches(self, xid):  # in reverse order
        while self.status[xid] == "Rollbacking" and self.branches[xid]:
            service, row = self.branches[xid][-1]
            try:
                if service.branch_rollback(xid, row, timeout=RPC_TIMEOUT):
                    self.locks.pop(self.branches[xid].pop(), None)
                else:
                    self.status[xid] = "RollbackFailed"  # no retry, and no unlock
            except Timeout:
                sleep(seconds(1))
        if self.status[xid] == "Rollbacking":
            self.status[xid] = "Rollbacked"
            del self.branches[xid]


class Job(Node):
    seen = None
    is_waiting = False

    def main(self):
        sleep(ms(9))  # just after Stock's local commit
        self.is_waiting = True
        if OUTSIDE == "write":
            stock.restock(0, 5)
        else:
            self.seen = stock.select(0)
        self.is_waiting = False


tm = TM()
tc = TC()
payments = RM(change=30)
stock = RM(change=-1)
orders = RM(change=1) if SERVICES == 3 else None
job = Job() if OUTSIDE != "none" else None
services = [stock, payments, orders][:SERVICES]


def expected(rm, row):
    commits = tc.committed.count((rm, row))
    return INITIAL_VALUE + rm.restocked[row] + rm.change * commits


@always
def rollback_succeeds():
    """No rollback fails"""
    return "RollbackFailed" not in tc.status.values()


@always
def data_is_consistent():
    """Once all transactions end, rows reflect exactly the committed writes"""
    if any(status in ("Begin", "Rollbacking") for status in tc.status.values()):
        return True
    return all(rm.rows[row] == expected(rm, row) for rm in services for row in range(ROWS))


@always
def no_dirty_read():
    """The job reads only globally committed stock"""
    return OUTSIDE != "read" or job.seen is None or job.seen >= expected(stock, 0)


@eventually
def locks_are_released():
    """Every global lock is released"""
    return not tc.locks
