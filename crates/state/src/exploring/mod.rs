//! Searches for violations: their progress, and a counterexample shown beside the user's run.

pub mod beside;
pub mod command;
pub mod inquiry;
