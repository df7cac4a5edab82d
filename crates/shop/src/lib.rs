//! A capacity model of an online shop, with seven scaling techniques (docs/guide/shop.md).
//!
//! A [`Design`] is a set of techniques and a load. Its [`Layout`] gives the tiers ([`TierKind`]) and each request's route through
//! them. A [`Simulation`] runs it as a queueing network, in which every tier is a worker pool behind a queue. A [`Study`] is all
//! the runs that one page needs, and [`Findings`] holds their results.
//!
//! The offered load is calculated from the request mix; in a sale, for its busiest second. The limit is the minimum of
//! capacity ÷ work per request over all tiers (the bottleneck law), measured at a light load. The other figures come
//! from a run under the given load.

mod assumptions;
mod demand;
mod design;
mod layout;
mod outcome;
mod roles;
mod simulation;
mod sizing;
mod study;
mod technique;
mod words;

pub use assumptions::{Assumptions, FIELDS, Field};
pub use design::{Design, Load};
pub use layout::{Data, Kind, Layout, Request, TierKind, Visit};
pub use outcome::{Limit, Outcome, SLOTS, Saturation, UTILISATION_TARGET_PERCENT, Usage, Wait};
pub use simulation::{BUYERS, LASTS, SALE_BEGINS, SALE_LASTS, Simulation};
pub use sizing::Remedy;
pub use study::{Findings, Study};
pub use technique::{About, Price, Technique};
pub use words::{EXPLANATION, LOAD_LEGEND, QUESTION, rounded, rounded_down};
