//! The search for faults: the fewest faults, of the kinds and within the budget chosen, that break a property of a
//! scenario; or the word that all of them were tried.
//!
//! It runs what is played. From the scenario's own run it branches at every place where a fault may fall (see
//! [`places`]), and from each faulted run again, with the places of that run. First it tries every single fault, then
//! every pair, and so on: what is found first is smallest. A run that comes, at the same instant, to the same world and
//! the same state of its driver as one before it, with as much of the budget left, goes on as that one did and is left.
//!
//! A found list of faults is minimised, is run as any scenario is, and so is an ordinary link.

mod branch;
mod budget;
mod found;
mod places;
mod question;
mod reach;
mod rounds;
mod search;
#[cfg(test)]
mod tests;
mod told;
mod watch;
mod words;

pub use budget::{Allowance, Budget, FAULTS_IN_ALL_MAX, IN_ALL_DEFAULT, Kind};
pub use found::Found;
pub(crate) use found::Trial;
pub(crate) use places::{Subjects, interventions};
pub use question::{Account, BY_ORDER, Break, Question};
pub(crate) use question::{breakable, timed};
pub use reach::{Reach, Reached};
pub use search::Search;
pub use told::{in_words, kinds_of, memory};
pub(crate) use watch::{Record, Tape, Watch};
pub use words::{counted, grouped};

use super::Scenario;
use super::share::Share;
use super::window::{long_enough, with_more_faults};
use faultline_check::{Property, PropertyKind};
use faultline_sim::fault::Fault;
use faultline_sim::time::Instant;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// What is asked of a search.
#[derive(Clone)]
pub struct Ask {
    /// Its faults stand; the search adds others.
    pub scenario: Scenario,
    /// Faults are added only after this instant; without it anywhere.
    pub from: Option<Instant>,
    /// The last instant at which they are; without it as long as the runs are watched.
    pub to: Option<Instant>,
    /// What may be broken: safety and liveness properties of the protocol.
    pub properties: Vec<&'static Property>,
    pub budget: Budget,
    pub aim: Aim,
    pub bounds: Bounds,
    /// Whether runs that come to the same state are followed once only. Without it the answer is the same and takes
    /// longer: for tests.
    pub merging: bool,
    /// Which of the first faults are tried here.
    pub share: Share,
}

/// When a search is content.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Aim {
    /// With the first property broken.
    First,
    /// When every property is broken or the budget is covered.
    Each,
}

/// How much a search may do before it gives up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bounds {
    pub runs_max: u64,
    /// By estimate.
    pub memory_bytes_max: u64,
}

impl Default for Bounds {
    fn default() -> Bounds {
        Bounds { runs_max: 5_000_000, memory_bytes_max: 512 * 1024 * 1024 }
    }
}

impl Ask {
    /// Whether any safety property can be broken by one fault or two: crashes or lost messages.
    pub fn of(scenario: Scenario) -> Ask {
        Ask {
            properties: scenario.properties().filter(|property| property.kind == PropertyKind::Always).collect(),
            scenario,
            from: None,
            to: None,
            budget: Budget::up_to(IN_ALL_DEFAULT, &[Kind::Crash, Kind::Drop]),
            aim: Aim::First,
            bounds: Bounds::default(),
            merging: true,
            share: Share::WHOLE,
        }
    }
}

impl Ask {
    /// One worker's share of the question, with its share of what a search may do.
    #[must_use]
    pub fn shared(self, share: Share) -> Ask {
        let Bounds { runs_max, memory_bytes_max } = self.bounds;
        let of = u64::from(share.of);
        let bounds = Bounds { runs_max: runs_max.div_ceil(of), memory_bytes_max: memory_bytes_max / of };
        Ask { share, bounds, ..self }
    }

    /// The same question with faults as long as anything happens that matters, and with runs that are watched until what
    /// these faults set off has come to pass.
    #[must_use]
    pub fn watched_out(self) -> Ask {
        let scenario = long_enough(self.scenario);
        let to = Some(Instant::START + scenario.until);
        let until = with_more_faults(&scenario, self.budget.in_all());
        Ask { scenario: Scenario { until, ..scenario }, to, ..self }
    }
}

/// How a search stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Standing {
    Searching,
    /// It found what it aims at.
    Found,
    /// Every place was tried, within the budget.
    Covered,
    OutOfRuns,
    OutOfMemory,
}

/// What a search has done so far.
#[derive(Clone, Debug)]
pub struct Progress {
    pub standing: Standing,
    /// Runs that were begun, each with a list of faults of its own.
    pub runs: u64,
    /// Of these, how many were left because they had come to the state of an earlier one.
    pub merged: u64,
    /// Of these, how many were left because they repeat themselves for ever.
    pub repeating: u64,
    /// Of these, how many were still going on when their window closed.
    pub cut: u64,
    /// The properties of which something had not happened yet in one of those, by their places in the question.
    pub open: BTreeSet<usize>,
    /// Faults, and ends of lasting faults, that were tried at a place.
    pub candidates: u64,
    /// Steps taken: effects and events.
    pub steps: u64,
    /// States that were remembered.
    pub states: u64,
    /// How many faults together are being tried.
    pub depth: u8,
    /// Which of the first faults is being tried, of all that come before further ones.
    pub place: u64,
    /// With up to how many faults together every run was tried; none if not even the run without any is done.
    pub covered: Option<u8>,
    /// The faults being tried.
    pub trying: Vec<Fault>,
    /// By estimate.
    pub memory_bytes: u64,
    /// Breaks that no list of faults replays: always 0 but for a mistake in the search.
    pub not_replayed: u64,
}
