//! Searches for violations: their progress, their counterexamples, and the loop of finding, fixing and searching again.

pub mod command;
pub mod design;
mod fix_checks;
pub mod fixes;
pub mod inquiry;
pub mod saved_run;
