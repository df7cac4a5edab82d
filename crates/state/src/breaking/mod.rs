//! Fault injection: targets, the fault menu and suggested actions.

pub mod offers;
pub mod purpose;
pub mod targets;
pub mod verbs;
