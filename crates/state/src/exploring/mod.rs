//! Searches for violations: their progress, their counterexamples, and the loop of finding, fixing and searching again.

pub mod beside;
pub mod command;
pub mod design;
pub mod fixes;
pub mod inquiry;
#[cfg(test)]
mod tests;
