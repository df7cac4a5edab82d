//! Properties and their monitors, measured costs, the model checker and the linearizability checker.

pub mod chart;
pub mod collapse;
#[doc(hidden)]
pub mod deprecated;
pub mod expectation;
pub mod guarantees;
mod intern;
pub mod linearizable;
pub mod measure;
pub mod model;
pub mod property;
pub mod search;
pub mod state_space;
pub mod symmetry;
mod watching;

pub use intern::IdMap;
pub use measure::{Extent, Measure, Unit, measures};
pub use property::{Monitor, MonitorOutput, Property, PropertyKind, Verdict, VerdictTexts, View};
pub use property::{PropertySpec, always, eventually, sometimes};
pub use watching::{Outstanding, watching, watching_eq};

#[doc(hidden)]
pub use crate::deprecated::root::*;

#[doc(hidden)]
pub use crate::deprecated::property::*;
