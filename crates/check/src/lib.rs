//! Properties and the checkers that evaluate them: monitors for one run, and the untimed model checker for all runs.
//!
//! A [`Property`] is a safety, liveness or reachability condition. A protocol declares it with [`always`],
//! [`eventually`] or [`sometimes`], and supplies a [`Monitor`], which observes each step through a [`View`]. The result
//! for one run is a [`Verdict`]. Start reading at [`property`].
//!
//! The model checker, [`search::Search`], explores any [`model::Model`] breadth-first. To read it, start at [`model`],
//! and go on to [`search`]. The timed model checker is a separate engine, in `faultline-search`.
//!
//! | Module | Job |
//! | --- | --- |
//! | [`state_space`] | the simulator without time, as a model that a protocol's own monitors check |
//! | [`symmetry`], [`collapse`] | symmetry reduction, and state compression for message-passing models |
//! | [`linearizable`] | the linearizability checker for a complete history |
//! | [`guarantees`] | an online check of one register's linearizability and session guarantees |
//! | [`measure`], [`chart`] | a run's metrics and time series |

pub mod chart;
pub mod collapse;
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
pub use measure::{Extent, Finished, Measure, Unit};
pub use property::{Monitor, MonitorOutput, Property, PropertyKind, Verdict, VerdictTexts, View};
pub use property::{PropertySpec, always, eventually, sometimes};
pub use watching::{Outstanding, watching, watching_eq};
