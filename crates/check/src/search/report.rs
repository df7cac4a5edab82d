//! Search results.

use super::{Model, Path, Progress, Search};
use crate::model::{Predicate, StateProperty};
use crate::property::PropertyKind;
use serde::{Deserialize, Serialize};

/// Why a search ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum End {
    /// Every reachable state was expanded.
    Complete,
    /// Every property was decided before that.
    Decided,
    /// Cut off at the bound on distinct states.
    States,
    /// Cut off at the bound on depth.
    Depth,
    /// Cut off at the bound on memory.
    Memory,
    /// Cut off by the caller's time limit.
    Time,
    /// Stopped by the caller for another reason.
    Cancelled,
}

impl End {
    /// The keyword used on the command line.
    pub fn word(self) -> &'static str {
        match self {
            End::Complete => "complete",
            End::Decided => "decided",
            End::States => "cut-off-by-states",
            End::Depth => "cut-off-by-depth",
            End::Memory => "cut-off-by-memory",
            End::Time => "cut-off-by-time",
            End::Cancelled => "cancelled",
        }
    }
}

/// How the search compared states.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Identity {
    /// Exactly: no collisions.
    Exact,
    /// By 64-bit fingerprint, with an upper bound on the probability that a collision hid a state.
    Fingerprint { collision_odds: f64 },
}

impl Identity {
    /// For this many states. The birthday bound: pairs of states over fingerprints.
    pub fn of_fingerprints(states: u64) -> Identity {
        let collision_odds = (states as f64 * (states as f64 - 1.0) / 2f64.powi(65)).clamp(0.0, 1.0);
        Identity::Fingerprint { collision_odds }
    }
}

/// The result of model checking a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome<S> {
    /// In all runs.
    Holds,
    /// `always` or `eventually`: a counterexample. For `eventually`, it ends in a bottom SCC of `trapped_among` states.
    Violated { path: Path<S>, trapped_among: Option<u32> },
    /// `sometimes`: a witness.
    Seen(Path<S>),
    /// `sometimes`: unreachable.
    NotSeen,
    /// Undecided: the search ended early.
    Undecided,
}

impl<S> Outcome<S> {
    /// The keyword used on the command line.
    pub fn word(&self) -> &'static str {
        match self {
            Outcome::Holds | Outcome::Seen(_) => "holds",
            Outcome::Violated { .. } => "violated",
            Outcome::NotSeen => "not-seen",
            Outcome::Undecided => "not-judged",
        }
    }

    fn without_states(self) -> Outcome<()> {
        match self {
            Outcome::Holds => Outcome::Holds,
            Outcome::Violated { path, trapped_among } => {
                Outcome::Violated { path: path.without_states(), trapped_among }
            }
            Outcome::Seen(path) => Outcome::Seen(path.without_states()),
            Outcome::NotSeen => Outcome::NotSeen,
            Outcome::Undecided => Outcome::Undecided,
        }
    }

    /// Whether the property is refuted.
    pub fn is_broken(&self) -> bool {
        matches!(self, Outcome::Violated { .. } | Outcome::NotSeen)
    }

    /// The counterexample or witness.
    pub fn path(&self) -> Option<&Path<S>> {
        match self {
            Outcome::Violated { path, .. } | Outcome::Seen(path) => Some(path),
            _ => None,
        }
    }
}

/// A property and its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding<S> {
    pub id: &'static str,
    pub kind: PropertyKind,
    pub title: &'static str,
    pub outcome: Outcome<S>,
    /// The reason for a violation, if the model gives one.
    pub why: Option<String>,
    /// Whether a random walk found the path, so that a shorter one may exist.
    pub by_random_walk: bool,
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq)]
pub struct Report<S> {
    pub end: End,
    pub distinct: u64,
    /// Initial states and all successors, including duplicates.
    pub generated: u64,
    /// Levels reached; the initial states are level 1.
    pub depth: u32,
    /// States visited but not expanded; 0 if the search is complete.
    pub frontier: u64,
    /// Peak memory use, in bytes.
    pub memory_bytes: u64,
    pub identity: Identity,
    /// In the order of [`Model::properties`].
    pub findings: Vec<Finding<S>>,
}

impl<S> Report<S> {
    /// Erases the states, so that reports of all models share one type.
    pub fn without_states(self) -> Report<()> {
        let Report { end, distinct, generated, depth, frontier, memory_bytes, identity, findings } = self;
        let findings = findings
            .into_iter()
            .map(|Finding { id, kind, title, outcome, why, by_random_walk }| {
                let outcome = outcome.without_states();
                Finding { id, kind, title, outcome, why, by_random_walk }
            })
            .collect();
        Report { end, distinct, generated, depth, frontier, memory_bytes, identity, findings }
    }
}

impl<M: Model> Search<'_, M> {
    /// The results so far; final once [`Search::advance`] has returned false.
    pub fn report(mut self) -> Report<M::State> {
        let end = self.end.unwrap_or(End::Cancelled);
        let findings = (0..self.evaluator.properties.len()).map(|position| self.finding(position, end)).collect();
        let Progress { distinct, generated, depth, frontier, memory_bytes } = self.progress();
        let exact = self.options.exact || self.evaluator.model.fingerprint_is_exact();
        let identity = if exact { Identity::Exact } else { Identity::of_fingerprints(distinct) };
        Report { end, distinct, generated, depth, frontier, memory_bytes, identity, findings }
    }

    fn finding(&mut self, position: usize, end: End) -> Finding<M::State> {
        let StateProperty { id, kind, title, .. } = self.evaluator.properties[position];
        let witness = self.witnesses[position];
        let complete = end == End::Complete;

        // The breadth-first search's path is a shortest one, so a walk is only a fallback.
        let walk = self.walk(position).filter(|_| witness.is_none() && !complete);
        let by_random_walk = walk.is_some();
        let path = match (witness, walk) {
            (Some(witness), _) => self.path(witness),
            (None, walk) => walk.and_then(|walk| self.replay(walk.initial, &walk.actions)),
        };

        let outcome = match (kind, path) {
            (PropertyKind::Eventually, _) if complete => self.eventually(position),
            (PropertyKind::Eventually, Some(path)) => Outcome::Violated { path, trapped_among: Some(1) },
            (PropertyKind::Always, Some(path)) => Outcome::Violated { path, trapped_among: None },
            (PropertyKind::Sometimes, Some(path)) => Outcome::Seen(path),
            (PropertyKind::Always, None) if complete && witness.is_none() => Outcome::Holds,
            (PropertyKind::Sometimes, None) if complete => Outcome::NotSeen,
            (_, None) => Outcome::Undecided,
        };

        let last = if outcome.is_broken() { outcome.path().map(Path::last) } else { None };
        let why = last.and_then(|state| self.evaluator.model.why(state, position));
        Finding { id, kind, title, outcome, why, by_random_walk }
    }

    fn eventually(&mut self, position: usize) -> Outcome<M::State> {
        let Some(graph) = &mut self.graph else { return Outcome::Undecided };
        graph.settle(|| self.order.positions(&self.shards));
        let latched = !matches!(self.evaluator.properties[position].holds, Predicate::Mark(_));
        let Some(trap) = graph.trap(1 << position, self.initial, latched) else { return Outcome::Holds };
        let first = trap.states.first().map_or(0, |position| self.reached_by(*position).1);
        match self.replay(first, &trap.actions) {
            Some(path) => Outcome::Violated { path, trapped_among: Some(trap.size) },
            None => Outcome::Undecided,
        }
    }
}
