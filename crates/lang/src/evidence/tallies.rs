//! Finds the invariants that hold only because a crash erases what they count.
//!
//! A *tally* is a volatile counter or collection that accumulates. A run remembers what crashes have erased of each, and
//! also evaluates the invariant with that added.
//!
//! One that also shrinks may describe the present, as a cache or a set of leases does, and then the erased part is merely out
//! of date. So it counts only if it is *recounted*: the invariant holds with the erased part, and with what the node has
//! added since, but not with both. That is a seat which is booked again.

use super::writes::{Pattern, Writes};
use super::{Observation, Phase, Place};
use crate::bytecode::Binary;
use crate::limits;
use crate::process::{Identity, Memory};
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::pack::{Destination, Packed};
use crate::runtime::value::{Kind, Value};
use crate::system::{Snapshot, System};

#[derive(Clone, Copy, Debug)]
pub(super) struct Tally {
    place: Place,
    writes: Writes,
}

/// Tallies with whose erased part an invariant was false.
#[derive(Debug, PartialEq)]
struct Blame {
    tallies: Vec<Place>,
    is_recounted: bool,
}

/// What takes the place of a tally.
#[derive(Clone, Copy, PartialEq)]
enum Part {
    Erased,
    Whole,
}

/// What all runs so far have shown.
#[derive(Debug, Default)]
pub(super) struct Tallies {
    shrunk: Vec<Place>,
    blamed: Vec<Blame>,
}

/// For each tally that a crash has reset in this run, the value that it would have had at the latest one.
#[derive(Clone, Default)]
pub(super) struct ErasedTallies(Vec<(Tally, Packed)>);

impl Tally {
    pub fn of(place: Place, writes: Writes) -> Option<Tally> {
        let accumulates = match writes.pattern {
            Pattern::Counts | Pattern::Collects(_) => true,
            Pattern::Balances => writes.is_lasting,
            Pattern::Permits | Pattern::Assigns => false,
        };
        accumulates.then_some(Tally { place, writes })
    }

    /// Whether its numbers are counts.
    fn has_counters(&self) -> bool {
        self.writes.pattern != Pattern::Collects(false)
    }
}

impl ErasedTallies {
    pub fn observe(&mut self, system: &System, event: &Observation, phase: Option<Phase>) {
        match (phase, event.before) {
            (Some(Phase::Crash), Some(before)) => self.remember(system, event, before),
            (Some(Phase::Up), Some(before)) => system.note_shrinking(event, before),
            _ => {}
        }
        let is_false = |erased: &[_]| system.is_false_with_tallies(event, erased, Part::Whole);
        if self.0.is_empty() || !event.is_true || !is_false(&self.0) {
            return;
        }

        let mut blamed: Vec<_> = self.0.chunks(1).filter(|one| is_false(one)).collect();
        if blamed.is_empty() {
            blamed.push(&self.0);
        }
        let blamed = blamed.concat();
        let is_recounted = blamed.iter().all(|(tally, _)| tally.writes.is_lasting)
            && !system.is_false_with_tallies(event, &blamed, Part::Erased);

        let blame = Blame { tallies: blamed.iter().map(|(tally, _)| tally.place).collect(), is_recounted };
        let known = &mut system.probes.evidence[event.property].seen().tallies.blamed;
        if !known.contains(&blame) {
            known.push(blame);
        }
    }

    fn remember(&mut self, system: &System, event: &Observation, before: &Memory) {
        let mut heap = system.heap(limits::STEPS);
        let whole = system.with_tallies(&mut heap, event.node, Snapshot::Up(before), &self.0, Part::Whole);
        let Ok(mut values) = whole else { return };
        // A key with a TTL would have gone away without the crash too.
        let Ok(()) = system.expire_all(&mut heap, event.node, &mut values) else { return };
        let reset = system.reset_fields(&mut heap, event.node);

        self.0.retain(|(tally, _)| tally.place.0 != event.node);
        for tally in system.probes.evidence[event.property].tallies.iter().filter(|it| it.place.0 == event.node) {
            let packed = |fields: &[Value]| heap.pack(&[fields[tally.place.1]], Destination::Storage).ok();
            let erased = packed(&values).filter(|erased| Some(erased) != packed(&reset).as_ref());
            let position = self.0.partition_point(|(other, _)| other.place < tally.place);
            self.0.splice(position..position, erased.map(|erased| (*tally, erased)));
        }
    }

    pub fn identify(&self, identity: &mut dyn Identity) {
        for (Tally { place: (node, field), .. }, erased) in &self.0 {
            identity.number((*field as u64) << 8 | u64::from(*node));
            identity.bytes(&erased.bytes);
        }
    }
}

impl System {
    /// Whether an invariant reads a tally of one of these nodes. Only runs with crashes show what those can hide.
    pub fn has_tally(&self, property: usize, can_crash: &dyn Fn(u8) -> bool) -> bool {
        let mut heap = self.heap(limits::STEPS);
        let tallies = self.probes.evidence.get(property).map_or(&[][..], |probe| &probe.tallies);
        tallies.iter().filter(|tally| can_crash(tally.place.0)).any(|tally| {
            let initial = self.reset_fields(&mut heap, tally.place.0)[tally.place.1];
            tally.has_counters() || heap.kind(initial).is_some_and(Kind::is_mutable)
        })
    }

    /// The tallies of these nodes whose loss has kept an invariant true.
    pub(super) fn erased_tallies(&self, property: usize, can_crash: &dyn Fn(u8) -> bool) -> Vec<Place> {
        let Tallies { shrunk, blamed } = &self.probes.evidence[property].seen().tallies;
        let counts = |blame: &&Blame| {
            blame.tallies.iter().all(|place| can_crash(place.0) && (blame.is_recounted || !shrunk.contains(place)))
        };
        blamed.iter().filter(counts).map(|blame| &blame.tallies).min().cloned().unwrap_or_default()
    }

    fn note_shrinking(&self, event: &Observation, before: &Memory) {
        let probe = &self.probes.evidence[event.property];
        let shrunk = &mut probe.seen().tallies.shrunk;
        let is_open = |tally: &&Tally| tally.place.0 == event.node && !shrunk.contains(&tally.place);
        let open: Vec<&Tally> = probe.tallies.iter().filter(is_open).collect();
        if open.is_empty() {
            return;
        }

        let mut heap = self.heap(limits::STEPS);
        let old = self.unpack_fields(&mut heap, event.node, Snapshot::Up(before));
        let new = self.unpack_fields(&mut heap, event.node, (event.snapshot)(event.node));
        for tally in open {
            let [old, new] = [&old, &new].map(|fields| fields[tally.place.1]);
            let has_shrunk =
                heap.kind(old).is_some() && matches!(heap.has_shrunk(old, new, tally.has_counters(), 0), Ok(true));
            if has_shrunk || tally.writes.pattern == Pattern::Balances {
                shrunk.push(tally.place);
            }
        }
    }

    /// A node's fields with the erased part of its tallies.
    fn with_tallies(
        &self,
        heap: &mut Heap,
        node: u8,
        snapshot: Snapshot,
        erased: &[(Tally, Packed)],
        part: Part,
    ) -> Outcome<Vec<Value>> {
        let mut values = self.unpack_fields(heap, node, snapshot);
        let reset = self.reset_fields(heap, node);
        for (tally, packed) in erased.iter().filter(|(it, _)| it.place.0 == node) {
            let field = tally.place.1;
            let erased = heap.unpack(packed)[0];
            values[field] = match part {
                Part::Erased => erased,
                Part::Whole => heap.continued([erased, reset[field], values[field]], tally.has_counters(), 0)?,
            };
        }
        Ok(values)
    }

    fn is_false_with_tallies(&self, event: &Observation, erased: &[(Tally, Packed)], part: Part) -> bool {
        let mut memories = Vec::new();
        for of_node in erased.chunk_by(|(one, _), (other, _)| one.place.0 == other.place.0) {
            let node = of_node[0].0.place.0;
            let mut heap = self.heap(limits::STEPS);
            let values = self.with_tallies(&mut heap, node, (event.snapshot)(node), of_node, part);
            let Ok(memory) = values.and_then(|values| Memory::of_fields(&heap, &values)) else { return false };
            memories.push((node, memory));
        }

        let snapshot = |node| match memories.iter().find(|(own, _)| *own == node) {
            Some((_, memory)) => Snapshot::Up(memory),
            None => (event.snapshot)(node),
        };
        !self.would_hold(event.property, &snapshot)
    }
}

impl Heap<'_> {
    /// What a value would be if it had gone on from `erased`, where it has in fact gone on from `reset`.
    fn continued(&mut self, [erased, reset, actual]: [Value; 3], has_counters: bool, depth: usize) -> Outcome<Value> {
        self.check_depth(depth)?;
        match (erased.int().zip(actual.int()), self.kind(erased).filter(|kind| self.kind(actual) == Some(*kind))) {
            (Some((erased, actual)), _) if has_counters => {
                Ok(Value::Int(erased.saturating_add(actual.saturating_sub(reset.int().unwrap_or(0)))))
            }
            (_, Some(Kind::Set)) => self.binary(Binary::Or, erased, actual),
            (_, Some(Kind::List)) => {
                let added = self.contents(actual).get(self.contents(reset).len()..).unwrap_or_default();
                self.object(Kind::List, [self.contents(erased), added].concat())
            }
            (_, Some(Kind::Dict)) => {
                let all = self.converted(Kind::Dict, erased)?;
                for &[key, value] in self.contents(actual).to_vec().as_chunks().0 {
                    let values = [self.entry(erased, key)?, self.entry(reset, key)?, value];
                    let value = self.continued(values, has_counters, depth + 1)?;
                    self.set_index(all, key, value)?;
                }
                Ok(all)
            }
            _ => Ok(actual),
        }
    }

    fn has_shrunk(&self, old: Value, new: Value, has_counters: bool, depth: usize) -> Outcome<bool> {
        self.check_depth(depth)?;
        let [old_items, new_items] = [old, new].map(|value| self.contents(value));
        match self.kind(old) {
            None => Ok(has_counters && old.int() > new.int()),
            kind if kind != self.kind(new) => Ok(true),
            Some(Kind::Set) => Ok(!self.is_subset(old, new)?),
            Some(Kind::Dict) => {
                for &[key, value] in old_items.as_chunks().0 {
                    let now = self.entry(new, key)?;
                    if now == Value::Unset || self.has_shrunk(value, now, has_counters, depth + 1)? {
                        return Ok(true);
                    }
                }
                Ok(false)
            }
            // Only appending accumulates.
            _ => {
                for (old, new) in old_items.iter().zip(new_items) {
                    if !self.equal(*old, *new, depth)? {
                        return Ok(true);
                    }
                }
                Ok(old_items.len() > new_items.len())
            }
        }
    }

    /// [`Value::Unset`] unless this is a dict with that key.
    fn entry(&self, dict: Value, key: Value) -> Outcome<Value> {
        if self.kind(dict) != Some(Kind::Dict) {
            return Ok(Value::Unset);
        }
        Ok(self.find_key(dict, key)?.map_or(Value::Unset, |index| self.contents(dict)[index + 1]))
    }
}
