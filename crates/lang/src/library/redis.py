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
        self._expire()
        return self.data.get(key)

    def set(self, key, value, nx=False, px=None):
        self._check_writable()
        if px is not None and px <= ms(0):
            raise Failed("ERR invalid expire time in 'set' command")
        if nx and key in self.data:
            return False
        self.data[key] = value
        self.expires.pop(key, None)
        if px is not None:
            self.expires[key] = now() + px
        return self._changed(True)

    def incr(self, key, by=1, px=None):
        self._check_writable()
        value = self.data.get(key, 0)
        try:
            # Redis stores strings, and counts those that are an integer's usual form.
            if isinstance(value, str) and str(int(value)) == value:
                value = int(value)
        except ValueError:
            pass
        if not isinstance(value, int):
            raise Failed("ERR value is not an integer")
        if px is not None and key not in self.data:
            self.expires[key] = now() + px
        self.data[key] = value + by
        return self._changed(value + by)

    def delete(self, key):
        self._check_writable()
        if key not in self.data:
            return False
        self._remove(key)
        return self._changed(True)

    def pexpire(self, key, px):
        self._check_writable()
        if key not in self.data:
            return False
        self.expires[key] = now() + px
        return self._changed(True)

    def pttl(self, key):
        self._expire()
        return self.expires[key] - now() if key in self.expires else None

    def delete_if(self, key, value):
        return str(self.get(key)) == str(value) and self.delete(key)

    def expire_if(self, key, value, px):
        return str(self.get(key)) == str(value) and self.pexpire(key, px)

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
