//! Components that only the transaction protocols share.

pub mod atomic_commitment;
pub mod business;
pub(crate) mod contents;
pub mod database;
pub mod eventual;
pub(crate) mod measures;
pub mod messaging;
pub(crate) mod operations;
pub mod order_cards;
pub mod orders;
pub mod ranges;
