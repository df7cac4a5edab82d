//! A program read as a TLA+-style specification, so that its state count can be compared with TLC's.
//!
//! The state is the first node alone. The one-way requests that the other nodes send it when they start are the actions,
//! and one that changes no field is disabled. An ordinary search also tells states apart by the messages in flight.

use crate::payload::Hashing;
use faultline_check::model::{Model, StateProperty};
use faultline_lang::{Argument, Error, Event, Message, Module, Process, PropertyKind, Snapshot, System, limits};
use faultline_sim::fingerprint::{Hasher, encoded};
use std::sync::Arc;

pub struct Specification {
    system: System,
    initial: Process,
    /// Each with its sender.
    actions: Vec<(u8, Message)>,
}

#[derive(Clone)]
pub struct State(Process);

impl Specification {
    /// `constants` are the values of the program's parameters.
    pub fn compile(source: &str, constants: &[u32]) -> Result<Specification, Box<Error>> {
        let arguments: Vec<Argument> = constants.iter().copied().map(Argument::Number).collect();
        let system = System::new(Arc::new(Module::compile(source)?), &arguments)?;
        let start = |node: u8| {
            let mut process = Process::new(&system, node);
            let report =
                process.handle(&system, Event::Start { disk: &system.nodes[usize::from(node)].initial_disk }, 0);
            (process, report.sends)
        };
        let requests =
            |from| start(from).1.into_iter().filter(|(to, _)| *to == 0).map(move |(_, request)| (from, request));
        let actions = (1..system.nodes.len() as u8).flat_map(requests).collect();
        Ok(Specification { initial: start(0).0, actions, system })
    }

    fn invariants_hold(&self, State(process): &State) -> bool {
        let Some(memory) = process.memory().filter(|_| process.error().is_none()) else { return false };
        let snapshot = |node: u8| match node {
            0 => Snapshot::Up(memory),
            _ => Snapshot::Initial,
        };
        self.system.module.properties.iter().enumerate().all(|(index, property)| {
            property.kind != PropertyKind::Always
                || self.system.evaluate(index, &snapshot, &mut { limits::STEPS }).is_ok()
        })
    }
}

impl State {
    fn identify(&self, hasher: &mut Hasher) {
        self.0.identify(&mut Hashing(hasher));
    }
}

impl PartialEq for State {
    fn eq(&self, other: &State) -> bool {
        encoded(|hasher| self.identify(hasher)) == encoded(|hasher| other.identify(hasher))
    }
}

impl Eq for State {}

impl Model for Specification {
    type State = State;
    type Action = usize;

    fn initial_states(&self) -> Vec<State> {
        vec![State(self.initial.clone())]
    }

    fn actions(&self, _state: &State, actions: &mut Vec<usize>) {
        actions.extend(0..self.actions.len());
    }

    fn next_state(&self, state: &State, action: &usize) -> Option<State> {
        let (from, message) = &self.actions[*action];
        let mut next = state.clone();
        next.0.handle(&self.system, Event::Message { from: *from, message }, 0);
        let is_unchanged = next.0.memory().zip(state.0.memory()).is_some_and(|(new, old)| new.has_same_fields(old));
        (!is_unchanged || next.0.error().is_some()).then_some(next)
    }

    fn properties(&self) -> Vec<StateProperty<Self>> {
        vec![StateProperty::always("invariants", "Every @always property holds", Specification::invariants_hold)]
    }

    fn fingerprint(&self, state: &State) -> u64 {
        let mut hasher = Hasher::keyed(0);
        state.identify(&mut hasher);
        hasher.finish()
    }

    fn action_name(&self, _state: &State, action: &usize) -> String {
        format!("request {}", action + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_check::search::{Options, Outcome, Search};

    const TWO_PHASE: &str = include_str!("specification/two_phase.py");

    /// The number of states, and whether the invariants hold.
    fn search(source: &str, resource_managers: u32) -> (u64, bool) {
        let specification = Specification::compile(source, &[resource_managers]).unwrap();
        let report = Search::new(&specification, Options::default()).run_watched(&mut |_| None);
        (report.distinct, matches!(report.findings[0].outcome, Outcome::Holds))
    }

    #[test]
    fn two_phase_has_the_state_counts_of_tlc() {
        assert_eq!([search(TWO_PHASE, 3), search(TWO_PHASE, 5)], [(288, true), (8_832, true)]);
    }

    #[test]
    fn committing_without_all_votes_violates_consistency() {
        assert!(!search(&TWO_PHASE.replace("== RMS", "> 0"), 3).1);
    }
}
