//! Components that only the locks share.

pub mod locking;
pub mod zookeeper;
