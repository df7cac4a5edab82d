//! Fault injection: the fault menu, the fault list, earlier runs, and manual scheduling of the next event.

pub mod earlier_runs;
pub mod list;
pub mod next_event;
pub mod popover;
pub mod targets;
