//! Equal states have equal identities, and only they do. The oracle is TLC's state count for `TwoPhase.tla`.

use super::network::Network;
use crate::{Argument, Call, Event, Identity, Module, Process, Snapshot, System, limits};
use std::collections::{HashSet, VecDeque};
use std::sync::Arc;

pub const TWO_PHASE: &str = include_str!("programs/two_phase.py");

impl Identity for Vec<u8> {
    fn bytes(&mut self, bytes: &[u8]) {
        self.number(bytes.len() as u64);
        self.extend_from_slice(bytes);
    }

    fn number(&mut self, number: u64) {
        self.extend_from_slice(&number.to_le_bytes());
    }

    fn time(&mut self, micros: i64) {
        self.number(micros as u64);
    }

    fn call(&mut self, call: Call) {
        self.number(u64::from(call.number) << 8 | u64::from(call.caller));
    }
}

fn identity(process: &Process) -> Vec<u8> {
    let mut identity = Vec::new();
    process.identify(&mut identity);
    identity
}

fn two_phase_states(resource_managers: u32) -> usize {
    let module = Arc::new(Module::compile(TWO_PHASE).unwrap());
    let Network { system, processes, messages, .. } =
        Network::new(System::new(module, &[Argument::Number(resource_managers)]).unwrap());
    let (mut seen, mut queue) = (HashSet::from([identity(&processes[0])]), VecDeque::from([processes[0].clone()]));
    while let Some(state) = queue.pop_front() {
        assert_eq!(state.error(), None);
        assert_eq!(system.evaluate(0, &|_| Snapshot::Up(state.memory().unwrap()), &mut { limits::STEPS }), Ok(()));
        for (from, _, message) in &messages {
            let mut next = state.clone();
            next.handle(&system, Event::Message { from: *from, message }, 0);
            if seen.insert(identity(&next)) {
                queue.push_back(next);
            }
        }
    }
    seen.len()
}

#[test]
fn two_phase_with_three_resource_managers_has_288_states() {
    assert_eq!(two_phase_states(3), 288);
}

#[test]
fn two_phase_with_five_resource_managers_has_8_832_states() {
    assert_eq!(two_phase_states(5), 8_832);
}

#[test]
fn only_live_variables_tell_waiting_tasks_apart() {
    let waiting = |value: u8, rest: &str| {
        identity(&Network::of(&super::with_main(&format!("x = {value}\nsleep(ms(1))\n{rest}"), "")).processes[0])
    };
    assert_eq!(waiting(1, "x = 3\nself.out = x"), waiting(2, "x = 3\nself.out = x"));
    assert_ne!(waiting(1, "self.out = x"), waiting(2, "self.out = x"));
}

mod full {
    #[test]
    fn two_phase_with_six_resource_managers_has_50_816_states() {
        assert_eq!(super::two_phase_states(6), 50_816);
    }
}
