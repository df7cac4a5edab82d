//! Components that only the replication protocols share.

pub mod causality;
pub mod register;
