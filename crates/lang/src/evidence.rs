//! Finds the `@eventually` properties that a crash satisfies by erasing their evidence.
//!
//! A crash *erases* the fields that it resets while a property is false. If the property then becomes true, but would still
//! be false with the erased values, only the crash has satisfied it. Lost work and a waiter that is gone look alike, so both
//! count.
//!
//! The exception is a stale copy, such as a cache entry, which a crash really repairs. A value is taken for one if it is right
//! for some other state of the remaining fields, and the node itself satisfies the property by changing that field. Evidence
//! is either wrong whatever the rest is (`not pending`), or waits for another field to change (`confirmed <= saved`).

use crate::bytecode::{Module, Property, PropertyKind};
use crate::error::Error;
use crate::library::Component;
use crate::limits;
use crate::lint::warning;
use crate::process::{Identity, Memory};
use crate::runtime::pack::{Destination, Packed};
use crate::system::{NodeSpec, Snapshot, System};
use faultline_text::{Text, say};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The most states in which a property is true that are kept, and the most erasures at one node.
const STATES_MAX: usize = 128;
const ERASURES_MAX: usize = 32;

/// A node and the position of one of its fields.
type Place = (u8, usize);

/// What all runs so far have shown about one property.
#[derive(Debug)]
pub(crate) struct EvidenceProbe {
    /// The fields that it may read and that a crash can reset.
    losable: Vec<Place>,
    seen: Mutex<Seen>,
}

#[derive(Debug, Default)]
struct Seen {
    /// The erasures that have satisfied it, each with the fields that are to blame.
    erasures: Vec<(Erasure, Vec<usize>)>,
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

/// One event of a node, as a property sees it.
pub struct Observation<'a, 's> {
    pub property: usize,
    pub node: u8,
    /// The node before the event, unless it was down.
    pub before: Option<&'a Memory>,
    pub snapshot: &'a dyn Fn(u8) -> Snapshot<'s>,
    pub is_true: bool,
}

/// Follows one property through one run.
#[derive(Clone, Default)]
pub struct EvidenceWatch {
    is_pending: bool,
    /// The nodes whose latest crash it has seen, as bits.
    down: u16,
    /// Those since the property was last true, unless their nodes have written the fields again.
    erasures: Vec<Erasure>,
}

impl EvidenceProbe {
    pub fn of(module: &Module, property: &Property, nodes: &[NodeSpec]) -> EvidenceProbe {
        let names =
            if property.kind == PropertyKind::Eventually { module.fields_read_by(property) } else { Vec::new() };
        let mut losable = Vec::new();
        for (node, spec) in (0..).zip(nodes) {
            for (index, field) in spec.fields.iter().enumerate() {
                if names.contains(&field.name) && (!field.is_durable || spec.syncs_in_background) {
                    losable.push((node, index));
                }
            }
        }
        EvidenceProbe { losable, seen: Mutex::default() }
    }

    fn seen(&self) -> MutexGuard<'_, Seen> {
        self.seen.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl EvidenceWatch {
    pub fn observe(&mut self, system: &System, event: &Observation) {
        let probe = &system.probes.evidence[event.property];
        if probe.losable.is_empty() {
            return;
        }

        let was_pending = std::mem::replace(&mut self.is_pending, !event.is_true);
        if probe.losable.iter().any(|(node, _)| *node == event.node) {
            self.follow_node(system, event, was_pending);
        }
        if !event.is_true {
            return;
        }

        system.note_true_state(event);
        for erasure in self.erasures.drain(..) {
            let blamed = system.blamed_fields(event, &erasure);
            let erasures = &mut probe.seen().erasures;
            let mut own = erasures.iter().map(|(known, _)| known).filter(|known| known.node == erasure.node);
            let has_room = own.clone().count() < ERASURES_MAX;
            if !blamed.is_empty() && has_room && !own.any(|known| known.is_like(&erasure)) {
                erasures.push((erasure, blamed));
            }
        }
    }

    fn follow_node(&mut self, system: &System, event: &Observation, was_pending: bool) {
        let bit = 1 << event.node;
        let is_down = !matches!((event.snapshot)(event.node), Snapshot::Up(_));
        let is_crash = is_down && self.down & bit == 0;
        self.down = if is_down { self.down | bit } else { self.down & !bit };

        let matters = is_crash || (!is_down && (event.is_true || !self.erasures.is_empty()));
        let Some(change) = (was_pending && matters).then(|| system.change_of(event)).flatten() else { return };
        self.erasures.retain(|it| it.node != event.node || it.fields.iter().all(|own| !change.fields.contains(own)));
        if is_crash {
            self.erasures.push(change);
        } else if event.is_true {
            for field in system.blamed_fields(event, &change) {
                let repaired = &mut system.probes.evidence[event.property].seen().repaired;
                if !repaired.contains(&(event.node, field)) {
                    repaired.push((event.node, field));
                }
            }
        }
    }

    /// Without the erased clock readings, which would keep a run from ever repeating a state.
    pub fn identify(&self, identity: &mut dyn Identity) {
        if self.down == 0 && self.erasures.is_empty() {
            return;
        }

        identity.number(self.down.into());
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
    /// The warnings about the properties that a crash of one of these nodes has satisfied, in all runs so far.
    pub fn erased_evidence(&self, can_crash: &dyn Fn(u8) -> bool) -> Vec<Error> {
        let mut warnings = Vec::new();
        for (index, probe) in self.probes.evidence.iter().enumerate() {
            let seen = probe.seen();
            let mut erasures = seen.erasures.iter().filter(|(erasure, _)| can_crash(erasure.node));
            let found = erasures.find(|(erasure, blamed)| !self.is_stale_copy(index, &seen, erasure, blamed));
            if let Some((erasure, blamed)) = found {
                warnings.push(self.erasure_warning(&self.module.properties[index], erasure.node, blamed));
            }
        }
        warnings
    }

    fn erasure_warning(&self, Property { name, at, .. }: &Property, node: u8, fields: &[usize]) -> Error {
        let owner = &self.names[usize::from(node)];
        let spec = &self.nodes[usize::from(node)];
        let fields = fields.iter().map(|field| format!("{owner}.{}", self.module.name(spec.fields[*field].name)));
        let fields = fields.collect::<Vec<_>>().join(", ");
        let fix = match spec.component {
            Some(Component::Redis) => Text::new(
                "Write Redis(persist=True, appendfsync=\"always\")",
                "请写成 Redis(persist=True, appendfsync=\"always\")",
            ),
            _ => Text::new("Declare the field with durable(…)", "请用 durable(…) 声明该字段"),
        };
        let message = say!(
            "A crash makes {name}() true just by erasing {fields}, so lost work goes unnoticed. {fix}, or record the same at a client in assume(reliable=[…]).",
            "宕机会清空 {fields}，{name}() 因此直接成立，丢失的任务不会被发现。{fix:#}，或改在 assume(reliable=[…]) 中的客户端上记录。"
        );
        warning(*at, message)
    }

    fn is_stale_copy(&self, property: usize, seen: &Seen, erasure: &Erasure, blamed: &[usize]) -> bool {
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
    fn change_of(&self, &Observation { property, node, before, snapshot, .. }: &Observation) -> Option<Erasure> {
        let mut heap = self.heap(limits::STEPS);
        let old = self.unpack_fields(&mut heap, node, Snapshot::Up(before?));
        let new = self.unpack_fields(&mut heap, node, snapshot(node));
        let packed = |value| heap.pack(&[value], Destination::Storage).ok();

        let mut fields = self.losable_fields(property, node);
        fields.retain(|field| packed(old[*field]) != packed(new[*field]));
        let values: Vec<_> = fields.iter().map(|field| old[*field]).collect();
        let values = heap.pack(&values, Destination::Storage).unwrap_or_default();
        (!fields.is_empty()).then_some(Erasure { node, memory: before?.clone(), fields, values })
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
        self.evaluate(property, &snapshot, &mut { limits::STEPS }).is_err()
    }

    /// Keeps a state in which a property is true, unless a node that it reads is down.
    fn note_true_state(&self, event: &Observation) {
        let memory = |node: &u8| if let Snapshot::Up(memory) = (event.snapshot)(*node) { Some(memory) } else { None };
        let nodes = &self.observed_nodes[event.property];
        let is_same = |state: &Vec<Memory>| {
            state.iter().zip(nodes).all(|(known, node)| memory(node).is_some_and(|it| it.has_same_fields(known)))
        };

        let states = &mut self.probes.evidence[event.property].seen().states;
        if states.len() < STATES_MAX && !states.iter().any(is_same) {
            states.extend(nodes.iter().map(|node| memory(node).cloned()).collect::<Option<Vec<_>>>());
        }
    }
}
