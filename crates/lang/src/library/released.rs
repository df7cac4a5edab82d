//! What keeps the digests of released links the same, although the components have grown.
//!
//! A digest covers the symbol of each message's method, its packed arguments, and each packed disk record.

use super::Component;

impl Component {
    /// The names that the components have gained most recently. They get the last symbols, so that no released method's moves.
    pub(crate) const ADDED_NAMES: &str = "nowait for_key_share for_no_key_update order_by count sum min max \
                                          advisory_lock shared session try_advisory_lock advisory_unlock \
                                          ex decr amount incrby decrby expire time ttl exists setnx setex sadd srem \
                                          sismember smembers scard pipeline transaction multi commands _apply command \
                                          _seconds _milliseconds _pairs _members _member xx";

    /// The names that its released source declared. They get the first symbols, and the program's names the next.
    pub(crate) fn released_names(self) -> impl Iterator<Item = &'static str> {
        let names = match self {
            Component::Database => {
                "Database _sequence _open _active get self table key for_update _tx scan where insert row \
                 if_absent put update changes add amount column minimum delete next_id begin commit rollback \
                 _disconnected _enter number _leave t result _commit _end _read address _write version _matches \
                 floor _lock _wait conflict _blocker"
            }
            Component::Redis => {
                "Redis data role persist replica_of _peer expires _is_watching main self get key set value nx px \
                 incr by delete pexpire pttl delete_if expire_if failover replicaof psync replicate _expires \
                 _check_writable _remove _expire _changed result _watch"
            }
            Component::Queue => "Queue messages to redeliver _published main self publish message _deliver number",
        };
        names.split(' ')
    }

    /// How many parameters a released method had. The later ones are packed only up to the last that is given.
    pub(crate) fn released_parameters(self, method: &str) -> Option<usize> {
        match (self, method) {
            (Component::Database, "get") | (Component::Redis, "set") => Some(4),
            (Component::Database, "scan") => Some(3),
            (Component::Database, "begin") | (Component::Queue, "publish") => Some(1),
            _ => None,
        }
    }

    /// The same for a command that a pipeline queues.
    pub(crate) fn released_queued_parameters(method: &str) -> Option<usize> {
        (method == "set").then_some(5)
    }

    /// How many durable fields it had. The later ones are packed only up to the last that is not empty.
    pub(crate) fn released_durable_fields(self) -> Option<usize> {
        (self == Component::Queue).then_some(2)
    }
}
