//! The linearizability checker. A history is linearizable if every operation has a linearization point between its
//! invocation and its response, such that the resulting order satisfies a sequential specification.
//!
//! The [`search`] is Wing and Gong's ("Testing and Verifying Concurrent Objects", 1993) with Lowe's refinements
//! ("Testing for linearizability", 2017). Keys are checked independently, which is exact: linearizability is local.

pub mod contradiction;
mod counter;
mod explained;
mod history;
mod keys;
pub mod search;
mod specification;
#[cfg(test)]
mod tests;
mod view;

pub use counter::{Counter, CounterCall};
pub use explained::{Explained, explained};
pub use history::{Call, History, Outstanding};
pub use keys::{Keys, VersionedAnswer};
pub use specification::{
    KeyValue, KeyValueAnswer, KeyValueCall, Lock, LockAnswer, LockCall, Queue, QueueAnswer, QueueCall,
};
pub use specification::{Register, RegisterAnswer, RegisterCall};
pub use view::{Clients, NamedClients, history_view, short, shown};

use search::{Interval, NEVER, Object, Options, Outcome, Problem};
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::hash::Hash;

/// An object's behaviour under sequential execution.
pub trait SequentialSpecification {
    type State: Clone + Eq + Hash;
    type Call: Clone + Debug;
    type Answer: Clone + Debug;
    /// Partitions operations into independent objects; `()` for a single object.
    type Key: Clone + Ord + Debug;

    /// The state of a key before any operation.
    fn initial(&self) -> Self::State;
    /// The state after the call; none if it cannot return this response. A missing response matches any.
    fn after(&self, state: &Self::State, call: &Self::Call, response: Option<&Self::Answer>) -> Option<Self::State>;
    /// The key that the call accesses.
    fn key(&self, call: &Self::Call) -> Self::Key;
}

/// The verdict on a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Linearizability {
    /// A linearization, as operation indices grouped by key. It may include indeterminate operations.
    Linearizable(Vec<usize>),
    /// The first operation, by response time, that cannot be linearized.
    Not { operation: usize },
    /// The configuration limit was exceeded.
    Undecided,
}

/// A verdict and its cost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckResult {
    pub verdict: Linearizability,
    /// The number of configurations explored.
    pub configurations: u64,
}

/// A budget of configurations, with a progress callback.
pub struct Effort<'a> {
    pub limit: u64,
    pub spent: u64,
    /// Called periodically with the number explored.
    pub progress: &'a dyn Fn(u64),
}

impl Effort<'_> {
    const BETWEEN_REPORTS: u64 = 1 << 15;

    /// A budget without progress reports.
    pub fn up_to(limit: u64) -> Effort<'static> {
        Effort { limit, spent: 0, progress: &|_| {} }
    }

    /// Counts one configuration, and returns whether it is within the limit.
    fn spend(&mut self) -> bool {
        self.spent += 1;
        if self.spent.is_multiple_of(Self::BETWEEN_REPORTS) {
            (self.progress)(self.spent);
        }
        self.spent <= self.limit
    }
}

/// Checks a history, exploring at most `configurations_max` configurations.
pub fn check<S: SequentialSpecification>(
    specification: &S,
    history: &History<S>,
    configurations_max: u64,
) -> CheckResult {
    let mut effort = Effort::up_to(configurations_max);
    CheckResult { verdict: verdict(specification, history, &mut effort), configurations: effort.spent }
}

/// Checks a history against a budget that several checks can share.
pub fn verdict<S: SequentialSpecification>(
    specification: &S,
    history: &History<S>,
    effort: &mut Effort,
) -> Linearizability {
    let mut by_key: BTreeMap<S::Key, Vec<usize>> = BTreeMap::new();
    for (index, call) in history.calls().iter().enumerate() {
        by_key.entry(specification.key(&call.call)).or_default().push(index);
    }

    let mut order = Vec::new();
    let mut first: Option<usize> = None;
    let mut undecided = false;
    for operations in by_key.values() {
        let calls = operations.iter().map(|operation| &history.calls()[*operation]);
        match problem(specification, calls).search(Options::default(), effort) {
            Outcome::Linearized(indices) => order.extend(indices.into_iter().map(|index| operations[index as usize])),
            Outcome::Stuck(index) => {
                let operation = operations[index as usize];
                let returned = |operation: usize| history.calls()[operation].returned;
                if first.is_none_or(|other| returned(operation) < returned(other)) {
                    first = Some(operation);
                }
            }
            Outcome::OutOfConfigurations | Outcome::OutOfMemory => undecided = true,
        }
    }

    match first {
        // An undecided key may hide an earlier violation, but this one is certain.
        Some(operation) => Linearizability::Not { operation },
        None if undecided => Linearizability::Undecided,
        None => Linearizability::Linearizable(order),
    }
}

/// A specification as the search's object.
struct Specified<'a, S>(&'a S);

impl<'a, S: SequentialSpecification> Object for Specified<'a, S> {
    type State = S::State;
    type Action = &'a Call<S::Call, S::Answer>;

    fn initial(&self) -> S::State {
        self.0.initial()
    }

    fn step(&self, state: &S::State, call: &Self::Action) -> Option<S::State> {
        self.0.after(state, &call.call, call.response.as_ref())
    }
}

fn problem<'a, S: SequentialSpecification>(
    specification: &'a S,
    calls: impl Iterator<Item = &'a Call<S::Call, S::Answer>>,
) -> Problem<Specified<'a, S>> {
    let actions: Vec<_> = calls.collect();
    let step = |step: u64| u32::try_from(step).unwrap_or(NEVER);
    let interval = |(action, call): (u32, &&Call<_, _>)| Interval {
        called: step(call.called),
        returned: step(call.returned),
        action,
    };
    Problem { object: Specified(specification), operations: (0..).zip(&actions).map(interval).collect(), actions }
}
