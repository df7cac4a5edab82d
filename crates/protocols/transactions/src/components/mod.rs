//! Components that only the transaction protocols share.

pub(crate) mod atomic_commitment;
pub(crate) mod business;
pub(crate) mod contents;
pub mod database;
pub mod eventual;
pub(crate) mod measures;
pub mod messaging;
pub(crate) mod operations;
pub(crate) mod order_cards;
pub(crate) mod orders;
pub(crate) mod ranges;
