//! The playground's examples.

pub struct Example {
    pub file: &'static str,
    pub source: &'static str,
}

macro_rules! examples {
    ($($file:literal),*) => {
        &[$(Example { file: $file, source: include_str!(concat!("examples/", $file)) }),*]
    };
}

/// The playground opens on the first.
pub const EXAMPLES: &[Example] = examples![
    "pay.py",
    "lock.py",
    "cache.py",
    "oversell.py",
    "outbox.py",
    "consumer.py",
    "failover.py",
    "quorum.py",
    "commit.py",
    "paxos.py"
];
