//! Finds the `@eventually` properties that a crash satisfies by erasing their evidence.
//!
//! A crash *erases* the fields that it resets while a property is false. If the property then becomes true, but would still
//! be false with the erased values, only the crash has satisfied it. Lost work and a waiter that is gone look alike, so both
//! count.
//!
//! The exception is a stale copy, such as a cache entry, which a crash really repairs. A value is taken for one if it is right
//! for some other state of the remaining fields, and the node itself satisfies the property by changing that field. Evidence
//! is either wrong whatever the rest is (`not pending`), or waits for another field to change (`confirmed <= saved`).
//!
//! A Redis key with a TTL would go away without the crash too, so it does not count as erased.

use super::{Observation, Phase, Place};
use crate::limits;
use crate::process::{Identity, Memory};
use crate::runtime::pack::{Destination, Packed};
use crate::system::{Snapshot, System};

/// The most states in which a property is true that are kept, and the most erasures at one node.
const STATES_MAX: usize = 128;
const ERASURES_MAX: usize = 32;

/// What all runs so far have shown.
#[derive(Debug, Default)]
pub(super) struct Erasures {
    /// The erasures that have satisfied it, each with the fields that are to blame.
    satisfying: Vec<(Erasure, Vec<usize>)>,
    /// The fields whose change by their own node has satisfied it.
    repaired: Vec<Place>,
    /// States in which it is true: the fields of each node that it may read.
    states: Vec<Vec<Memory>>,
}

#[derive(Clone, Debug)]
struct Erasure {
    node: u8,
    /// The node before its crash.
    memory: Memory,
    /// The fields that the crash has changed, and their values before it.
    fields: Vec<usize>,
    values: Packed,
}

/// Those of one run since the property was last true, unless their nodes have written the fields again.
#[derive(Clone, Default)]
pub(super) struct PendingErasures {
    is_pending: bool,
    erasures: Vec<Erasure>,
}

impl PendingErasures {
    pub fn observe(&mut self, system: &System, event: &Observation, phase: Option<Phase>) {
        if std::mem::replace(&mut self.is_pending, !event.is_true) {
            self.follow_node(system, event, phase);
        }
        if !event.is_true {
            return;
        }

        system.note_true_state(event);
        for erasure in self.erasures.drain(..) {
            let blamed = system.blamed_fields(event, &erasure);
            let erasures = &mut system.probes.evidence[event.property].seen().erasures.satisfying;
            let mut own = erasures.iter().map(|(known, _)| known).filter(|known| known.node == erasure.node);
            let has_room = own.clone().count() < ERASURES_MAX;
            if !blamed.is_empty() && has_room && !own.any(|known| known.is_like(&erasure)) {
                erasures.push((erasure, blamed));
            }
        }
    }

    fn follow_node(&mut self, system: &System, event: &Observation, phase: Option<Phase>) {
        let is_crash = phase == Some(Phase::Crash);
        let matters = is_crash || (phase == Some(Phase::Up) && (event.is_true || !self.erasures.is_empty()));
        let Some(change) = matters.then(|| system.change_of(event, is_crash)).flatten() else { return };
        self.erasures.retain(|it| it.node != event.node || it.fields.iter().all(|own| !change.fields.contains(own)));
        if is_crash {
            self.erasures.push(change);
        } else if event.is_true {
            for field in system.blamed_fields(event, &change) {
                let repaired = &mut system.probes.evidence[event.property].seen().erasures.repaired;
                if !repaired.contains(&(event.node, field)) {
                    repaired.push((event.node, field));
                }
            }
        }
    }

    pub fn identify(&self, identity: &mut dyn Identity) {
        for Erasure { node, fields, values, .. } in &self.erasures {
            for field in fields.iter() {
                identity.number((*field as u64) << 8 | u64::from(*node));
            }
            identity.bytes(&values.bytes);
        }
    }
}

impl Erasure {
    fn is_like(&self, other: &Erasure) -> bool {
        self.fields == other.fields && self.values.bytes == other.values.bytes
    }
}

impl System {
    /// The fields of one of these nodes whose loss has satisfied a liveness property.
    pub(super) fn erased_work(&self, property: usize, can_crash: &dyn Fn(u8) -> bool) -> Vec<Place> {
        let seen = &self.probes.evidence[property].seen().erasures;
        let mut erasures = seen.satisfying.iter().filter(|(erasure, _)| can_crash(erasure.node));
        let found = erasures.find(|(erasure, blamed)| !self.is_stale_copy(property, seen, erasure, blamed));
        found.map_or(Vec::new(), |(erasure, blamed)| blamed.iter().map(|field| (erasure.node, *field)).collect())
    }

    fn is_stale_copy(&self, property: usize, seen: &Erasures, erasure: &Erasure, blamed: &[usize]) -> bool {
        let is_right_in = |state: &Vec<Memory>| {
            let snapshot = |node| {
                let position = self.observed_nodes[property].iter().position(|observed| *observed == node);
                Snapshot::Up(position.map_or(&erasure.memory, |position| &state[position]))
            };
            let losable = self.losable_fields(property, erasure.node);
            !self.is_false_with(property, &snapshot, erasure, &losable)
        };
        blamed.iter().all(|field| seen.repaired.contains(&(erasure.node, *field)))
            && seen.states.iter().any(is_right_in)
    }

    fn losable_fields(&self, property: usize, node: u8) -> Vec<usize> {
        let places = self.probes.evidence[property].losable.iter();
        places.filter(|(own, _)| *own == node).map(|(_, field)| *field).collect()
    }

    /// The values that an event has replaced in the losable fields, if there are any.
    fn change_of(&self, event: &Observation, is_crash: bool) -> Option<Erasure> {
        let &Observation { property, node, before, snapshot, .. } = event;
        let mut heap = self.heap(limits::STEPS);
        let mut old = self.unpack_fields(&mut heap, node, Snapshot::Up(before?));
        if is_crash {
            self.expire_all(&mut heap, node, &mut old).ok()?;
        }
        let new = self.unpack_fields(&mut heap, node, snapshot(node));
        let packed = |value| heap.pack(&[value], Destination::Storage).ok();

        let mut fields = self.losable_fields(property, node);
        fields.retain(|field| packed(old[*field]) != packed(new[*field]));
        let values: Vec<_> = fields.iter().map(|field| old[*field]).collect();
        let values = heap.pack(&values, Destination::Storage).unwrap_or_default();
        (!fields.is_empty()).then_some(Erasure { node, memory: Memory::of_fields(&heap, &old).ok()?, fields, values })
    }

    /// The erased fields that would keep a true property false: each that does so alone, or else all of them together.
    fn blamed_fields(&self, event: &Observation, erasure: &Erasure) -> Vec<usize> {
        let is_false = |fields: &[usize]| self.is_false_with(event.property, event.snapshot, erasure, fields);
        if !is_false(&erasure.fields) {
            return Vec::new();
        }

        let alone: Vec<usize> = erasure.fields.iter().copied().filter(|field| is_false(&[*field])).collect();
        if alone.is_empty() { erasure.fields.clone() } else { alone }
    }

    /// Whether a property is false in a state once these fields have their values from before an erasure.
    fn is_false_with<'s>(
        &self,
        property: usize,
        snapshot: &dyn Fn(u8) -> Snapshot<'s>,
        erasure: &Erasure,
        fields: &[usize],
    ) -> bool {
        let mut heap = self.heap(limits::STEPS);
        let old = self.unpack_fields(&mut heap, erasure.node, Snapshot::Up(&erasure.memory));
        let mut values = self.unpack_fields(&mut heap, erasure.node, snapshot(erasure.node));
        for field in fields {
            values[*field] = old[*field];
        }

        let Ok(restored) = Memory::of_fields(&heap, &values) else { return true };
        let snapshot = |node| if node == erasure.node { Snapshot::Up(&restored) } else { snapshot(node) };
        !self.would_hold(property, &snapshot)
    }

    /// Keeps a state in which a property is true, unless a node that it reads is down.
    fn note_true_state(&self, event: &Observation) {
        let memory = |node: &u8| if let Snapshot::Up(memory) = (event.snapshot)(*node) { Some(memory) } else { None };
        let nodes = &self.observed_nodes[event.property];
        let is_same = |state: &Vec<Memory>| {
            state.iter().zip(nodes).all(|(known, node)| memory(node).is_some_and(|it| it.has_same_fields(known)))
        };

        let states = &mut self.probes.evidence[event.property].seen().erasures.states;
        if states.len() < STATES_MAX && !states.iter().any(is_same) {
            states.extend(nodes.iter().map(|node| memory(node).cloned()).collect::<Option<Vec<_>>>());
        }
    }
}
