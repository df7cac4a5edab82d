//! The views that appear only when the user opens them. They are outside the initial load.

pub mod events;
pub mod ledger;
pub mod legend;
pub mod modelled;
pub mod parameters;
pub mod side_by_side;
mod sources;
