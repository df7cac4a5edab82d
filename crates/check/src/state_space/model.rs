//! The [`Model`] implementation of [`StateSpace`].

use super::generation::Generation;
use super::memo::{Expansion, Memo, Successor};
use super::sleep_set::{Footprint, SleepSet};
use super::state::{Ids, Row};
use super::{Act, CustomFaultCall, StateSpace, WorldState};
use crate::model::{Model, Predicate, StateProperty};
use crate::property::Property;
use faultline_sim::interned::Outline;
use faultline_sim::payload::Subject;
use faultline_sim::trace::MessageIndex;
use std::sync::{Arc, MutexGuard, PoisonError};

/// An action with its successor, which is allocated only if it is new.
pub struct Transition {
    pub act: Act,
    budget: u32,
    monitors: u32,
    world: Ids,
    /// Unless it is that of the state before. Threads would contend for its reference count.
    generation: Option<Arc<Generation>>,
    fingerprint: u64,
    sleep_set: SleepSet,
}

impl StateSpace {
    #[expect(clippy::vec_box, reason = "see the field")]
    fn idle_memos(&self) -> MutexGuard<'_, Vec<Box<Memo>>> {
        // Poisoning is harmless: a memo is outside the lock while it changes.
        self.memos.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn expand(&self, state: &WorldState, memo: &mut Memo, transitions: &mut Vec<Transition>) {
        let adopted = memo.prepare(&self.store, &state.row);
        let row = adopted.as_ref().unwrap_or(&state.row);
        let mut expansion = Expansion::new(self, row, memo);
        let choices = expansion.outline.choices(self.rule);
        let mut faults = Vec::new();
        expansion.faults(&choices, &mut faults);

        let mut tried = state.sleep_set.tried();
        let mut next = Outline::new(self.topology.nodes.len());
        for act in choices.into_iter().map(Act::Happens).chain(faults) {
            let alone = match act {
                Act::Happens(action) if self.uses_sleep_sets => expansion.outline.alone_at(action, self.rule),
                _ => None,
            };
            // Another order of the same actions reaches a sleeping action's successor: see `sleep_set` for the proof.
            if alone.is_some_and(|(_, name)| state.sleep_set.has(name)) {
                continue;
            }

            let Some(budget) = expansion.budget_after(act) else { continue };
            let Some(Successor { world, monitors, looked_at }) = expansion.successor(act) else { continue };
            let sleep_set = tried.then(alone.map(|(node, name)| {
                let before = self.store.monitors(state.row.monitors).hash;
                let after = self.store.monitors(monitors).hash;
                Footprint { name, node, looked_at, is_visible: before != after }
            }));

            let generation = adopted.as_ref().map(|row| row.generation.clone());
            row.generation.load(&mut next, &world);
            let fingerprint = self.store.fingerprint(&next, budget, monitors);
            transitions.push(Transition { act, budget, monitors, world, generation, fingerprint, sleep_set });
        }
    }
}

impl Model for StateSpace {
    type State = WorldState;
    type Action = Transition;

    fn initial_states(&self) -> Vec<WorldState> {
        vec![self.store.initial(self.budget.remaining())]
    }

    fn actions(&self, state: &WorldState, transitions: &mut Vec<Transition>) {
        let idle = self.idle_memos().pop();
        let mut memo = idle.unwrap_or_else(|| Box::new(Memo::new(&self.store)));
        self.expand(state, &mut memo, transitions);
        self.idle_memos().push(memo);
    }

    fn next_state(&self, state: &WorldState, transition: &Transition) -> Option<WorldState> {
        let Transition { budget, monitors, ref world, fingerprint, ref sleep_set, .. } = *transition;
        let generation = transition.generation.as_ref().unwrap_or(&state.row.generation).clone();
        let row = Row { budget, monitors, world: world[..].into(), generation };
        Some(WorldState { row, fingerprint, sleep_set: sleep_set.clone() })
    }

    fn next_fingerprint(&self, _: &WorldState, transition: &Transition) -> Option<u64> {
        Some(transition.fingerprint)
    }

    fn is_same(&self, one: &WorldState, other: &WorldState) -> bool {
        self.store.is_same(one, other)
    }

    fn shared_bytes(&self) -> u64 {
        self.store.bytes() + self.idle_memos().iter().map(|memo| memo.bytes() as u64).sum::<u64>()
    }

    fn properties(&self) -> Vec<StateProperty<StateSpace>> {
        let marked = |(index, property): (usize, &&'static Property)| StateProperty {
            id: property.id,
            kind: property.kind,
            title: property.title.en.as_ref(),
            holds: Predicate::Mark(1 << index),
        };
        self.store.properties().iter().enumerate().map(marked).collect()
    }

    fn marks(&self, state: &WorldState) -> u32 {
        self.store.monitors(state.row.monitors).marks
    }

    fn fingerprint(&self, state: &WorldState) -> u64 {
        state.fingerprint
    }

    fn state_bytes(&self, state: &WorldState) -> usize {
        state.bytes()
    }

    fn is_fault(&self, transition: &Transition) -> bool {
        !matches!(transition.act, Act::Happens(_) | Act::Restart(_) | Act::Wake(_) | Act::Heal(_))
    }

    fn why(&self, state: &WorldState, index: usize) -> Option<String> {
        self.store.monitor(*self.store.monitors(state.row.monitors).ids.get(index)?).why().map(|why| why.en.to_string())
    }

    fn action_name(&self, state: &WorldState, transition: &Transition) -> String {
        let world = self.world(state);
        let names = self.names();
        let message = |index: MessageIndex, verb: &str| match world.message_in_flight(index) {
            Some(name) => {
                let from = names.node(name.from);
                let to = names.node(name.to);
                format!("{} from {from} to {to} {verb}", names.item(name.kind, Subject(0)))
            }
            None => format!("nothing {verb}"),
        };

        let act = &transition.act;
        match *act {
            Act::Happens(action) => world.described(action, names),
            Act::CrashesIn(action, effects) | Act::PausesIn(action, effects) => {
                let node = world.node_of(action).map_or_else(String::new, |node| names.node(node));
                let does = if matches!(act, Act::CrashesIn(..)) { "crashes" } else { "pauses" };
                format!("{}; {node} {does} after {effects} of its effects", world.described(action, names))
            }
            Act::Pause(node) => format!("{} pauses", names.node(node)),
            Act::Wake(node) => format!("{} resumes", names.node(node)),
            Act::Cut(number) => format!("{} begins", self.partition_name(number)),
            Act::Heal(number) => format!("{} heals", self.partition_name(number)),
            Act::CustomFault(index) => {
                let CustomFaultCall { node, key, arguments } = &self.custom_faults[usize::from(index)];
                let arguments: String = arguments.iter().map(|argument| format!(".{argument}")).collect();
                format!("{key}{arguments} is injected at {}", names.node(*node))
            }
            Act::Crash(node) => format!("{} crashes", names.node(node)),
            Act::PowerLoss { node, kept } => {
                format!("{} loses power; {kept} of its unsynced writes survive", names.node(node))
            }
            Act::Restart(node) => format!("{} restarts", names.node(node)),
            Act::Drop(index) => message(index, "is dropped"),
            Act::Duplicate(index) => message(index, "is duplicated"),
        }
    }
}
