//! Random walks between the batches of a large search. A bug that takes thirty steps can lie beyond any level that a
//! breadth-first search reaches, although many runs have it.
//!
//! Walks mark no state as visited, and their share of the work is counted in transitions. So their results depend on
//! neither the machine nor the number of threads. A walk that decides the last open property ends the search.
//!
//! Walks are sampling: each is a real run, but finding nothing proves nothing.

use super::Model;
use super::evaluator::Evaluator;
use faultline_sim::fingerprint::mix;

/// Walks start at this many states, so that a smaller search gives a shortest counterexample.
pub(super) const STATES_MIN: u64 = 50_000;
/// Walks generate one transition for this many of the search's.
const SHARE: i64 = 8;
const STEPS_MAX: usize = 256;

/// A run that decides a property.
#[derive(Clone)]
pub(super) struct Walk {
    /// An index among the initial states.
    pub initial: u16,
    /// The index of each action among the enabled ones.
    pub actions: Vec<u16>,
}

pub(super) struct Walks {
    /// For each property, the shortest walk that decides it.
    pub found: Vec<Option<Walk>>,
    /// The transitions that walks may still generate. The last walk usually overdraws it.
    credit: i64,
    draws: u64,
}

impl Walks {
    pub fn new(properties: usize) -> Walks {
        Walks { found: vec![None; properties], credit: 0, draws: 0 }
    }

    /// Takes the walks that are due after a batch with this many transitions.
    pub fn take<M: Model>(&mut self, evaluator: &Evaluator<M>, transitions: u64) {
        self.credit += transitions as i64 / SHARE;
        while self.credit > 0 {
            self.walk(evaluator);
        }
    }

    fn below(&mut self, bound: usize) -> usize {
        self.draws += 1;
        (mix(self.draws) % bound as u64) as usize
    }

    fn walk<M: Model>(&mut self, evaluator: &Evaluator<M>) {
        let model = &*evaluator.model;
        let mut initial_states = model.initial_states();
        let initial = self.below(initial_states.len());
        let mut state = initial_states.swap_remove(initial);
        let mut walk = Walk { initial: initial as u16, actions: Vec::new() };

        // Some bugs need many reorderings, and others one reordering or one fault late in an ordinary run.
        let reordering_odds = 1 << self.below(4);
        let fault_odds = 4 << self.below(5);

        let mut actions = Vec::new();
        while walk.actions.len() < STEPS_MAX {
            model.actions(&state, &mut actions);
            self.credit -= 1 + actions.len() as i64;

            let mut steps = Vec::new();
            let mut faults = Vec::new();
            let own = model.fingerprint(&state);
            for (index, action) in (0..).zip(actions.drain(..)) {
                let next = model.next_state(&state, &action).filter(|next| model.fingerprint(next) != own);
                let successors = if model.is_fault(&action) { &mut faults } else { &mut steps };
                successors.extend(next.map(|next| (index, next)));
            }

            let at_dead_end = if steps.is_empty() { evaluator.decided_by_dead_end(&state) } else { 0 };
            self.record(evaluator.decided(evaluator.truths(&state)) | at_dead_end, &walk);

            let (index, next) = if !faults.is_empty() && (steps.is_empty() || self.below(fault_odds) == 0) {
                faults.swap_remove(self.below(faults.len()))
            } else if steps.is_empty() {
                return;
            } else {
                let choices = if self.below(reordering_odds) == 0 { steps.len() } else { 1 };
                steps.swap_remove(self.below(choices))
            };
            walk.actions.push(index);
            state = next;
        }
    }

    fn record(&mut self, decided: u32, walk: &Walk) {
        for (_, found) in self.found.iter_mut().enumerate().filter(|(position, _)| decided >> position & 1 == 1) {
            if found.as_ref().is_none_or(|found| walk.actions.len() < found.actions.len()) {
                *found = Some(walk.clone());
            }
        }
    }
}
