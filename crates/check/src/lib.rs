//! Properties and their monitors, measured costs, the model checker and the linearizability checker.

pub mod chart;
pub mod collapse;
pub mod expectation;
pub mod guarantees;
mod intern;
pub mod jepsen;
pub mod linearizable;
pub mod measure;
pub mod model;
pub mod property;
pub mod search;
pub mod symmetry;
mod watching;
pub mod worlds;

pub use measure::{Extent, Measure, Unit, measures};
pub use property::{Claim, always, eventually, sometimes};
pub use property::{Judgement, Monitor, Property, PropertyKind, Says, Verdict, View};
pub use watching::{Outstanding, watching};
