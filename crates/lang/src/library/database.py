# Only the signatures: src/database/ executes the statements. The parameters after _tx are keywords.
class Database(Node):
    _sequence = durable(0)

    def get(self, table, key, for_update=False, _tx=None, for_share=False, skip_locked=False, nowait=False, for_key_share=False, for_no_key_update=False): pass
    def scan(self, table, where=None, _tx=None, for_update=False, for_share=False, skip_locked=False, limit=None, order_by=None, nowait=False, for_key_share=False, for_no_key_update=False): pass
    def insert(self, table, key, row, if_absent=False, _tx=None): pass
    def put(self, table, key, row, _tx=None): pass
    def upsert(self, table, key, row, changes=None, add=None, _tx=None): pass
    def update(self, table, key, changes, where=None, _tx=None): pass
    def add(self, table, key, amount, column=None, minimum=None, _tx=None): pass
    def delete(self, table, key, where=None, _tx=None): pass
    def update_where(self, table, where, changes=None, add=None, _tx=None): pass
    def delete_where(self, table, where, _tx=None): pass
    def next_id(self, _tx=None): pass
    def begin(self, _tx, isolation=None): pass
    def commit(self, _tx): pass
    def rollback(self, _tx): pass
    def savepoint(self, name, _tx=None): pass
    def release_savepoint(self, name, _tx=None): pass
    def rollback_to_savepoint(self, name, _tx=None): pass
    def count(self, table, where=None, _tx=None, for_update=False, for_share=False): pass
    def sum(self, table, column, where=None, _tx=None, for_update=False, for_share=False): pass
    def min(self, table, column, where=None, _tx=None, for_update=False, for_share=False): pass
    def max(self, table, column, where=None, _tx=None, for_update=False, for_share=False): pass
    def advisory_lock(self, key, _tx=None, shared=False, session=False): pass
    def try_advisory_lock(self, key, _tx=None, shared=False, session=False): pass
    def advisory_unlock(self, key, _tx=None, shared=False): pass
