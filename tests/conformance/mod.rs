//! Conformance tests: the server models and the real servers receive the same requests, and every reply is compared.
//! They cover random command sequences, Lua scripts, pub/sub, watches, replication and restarts.
//!
//! `redis-server` and `memcached` come from the PATH, and ZooKeeper from Debian's package. Each test starts its own
//! server on a free loopback port, and is reported as skipped if the server is not installed; `cargo xtask test --slow`
//! installs them where it can. Time-dependent replies are compared only at least 100 ms from a key's expiry (1.1 s for
//! memcached, whose clock ticks once a second). No ZooKeeper session expires during a test.
//!
//! The database models are compared with PostgreSQL and MySQL, which listen on Unix sockets in temporary folders.
//! `mysqld` and `mysql` come from the PATH.

#[cfg(unix)]
mod database;
mod jute;
mod memcached;
mod process;
mod program;
mod proxy;
mod redis;
mod sequence;
mod zookeeper;
