//! The built-in components. They are written in the language, and compiled into the programs that name them.

pub(crate) mod redis;

/// A built-in class of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Component {
    Database,
    Redis,
    Queue,
}

impl Component {
    pub const ALL: [Component; 3] = [Component::Database, Component::Redis, Component::Queue];

    pub fn name(self) -> &'static str {
        match self {
            Component::Database => "Database",
            Component::Redis => "Redis",
            Component::Queue => "Queue",
        }
    }

    pub(crate) fn source(self) -> &'static str {
        match self {
            Component::Database => include_str!("database.py"),
            Component::Redis => include_str!("redis.py"),
            Component::Queue => include_str!("queue.py"),
        }
    }

    /// The keywords that its constructor accepts. A database takes any keyword with a dict for a table.
    pub(crate) fn options(self) -> &'static [&'static str] {
        match self {
            Component::Database => {
                &["engine", "isolation", "indexes", "unique", "primary_keys", "foreign_keys", "found_rows", "collation"]
            }
            Component::Redis => &["data", "persist", "appendfsync", "replica_of", "resends"],
            Component::Queue => &["to", "redeliver", "max_retries", "dead_letter_queue"],
        }
    }
}

/// How long a call to this kind of node waits by default, in microseconds. A statement may wait for a lock, and a deadlock
/// takes a second to detect.
pub fn default_timeout(callee: Option<Component>) -> u64 {
    if callee == Some(Component::Database) { 5_000_000 } else { 1_000_000 }
}
