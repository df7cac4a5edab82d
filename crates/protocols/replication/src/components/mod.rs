//! Components that only the replication protocols share.

pub(crate) mod causality;
pub mod register;
