//! The values that a property has compared, looked up and read.

use crate::bytecode::{Comparison, PropertyKind, Symbol};
use crate::error::Location;
use crate::runtime::heap::Heap;
use crate::runtime::opaque::ID_MARK;
use crate::runtime::pack::{Destination, Packed};
use crate::runtime::value::{Kind, Value};
use crate::system::System;
use faultline_text::id::has_id;

/// Of one evaluation, only this many comparisons and lookups are recorded.
pub(crate) const SIGHTS_MAX: usize = 512;
/// The most values, other than integers, that are kept of one operand.
const WORDS_MAX: usize = 4;
/// The most keys that are kept of one lookup, and of its container.
const KEYS_MAX: usize = 16;

/// A place in the code. Its operands are those of a comparison, or a key and its dict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Site {
    /// With its index among the module's comparisons.
    Compare(Comparison, u16),
    Get(Location),
    /// Two sets, of which each element of the first is looked up in the second.
    Overlap(Location),
    /// A prefix or a suffix, and a string that is tested for it.
    Affix(Location, Affix),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Affix {
    Prefix,
    Suffix,
}

impl Site {
    /// That of a method which looks something up. Its operands are the argument and the receiver.
    pub fn of_method(name: &str, at: Location) -> Option<Site> {
        match name {
            "get" => Some(Site::Get(at)),
            "intersection" | "isdisjoint" => Some(Site::Overlap(at)),
            "startswith" => Some(Site::Affix(at, Affix::Prefix)),
            "endswith" => Some(Site::Affix(at, Affix::Suffix)),
            _ => None,
        }
    }
}

/// A site's operands in one evaluation.
pub(crate) struct Sight {
    pub site: Site,
    pub operands: [Value; 2],
}

/// What one property has seen in all its evaluations. Those that violate an invariant are left out.
#[derive(Clone, Debug, Default)]
pub struct Sightings {
    pub(super) compared: Vec<(Site, [Values; 2])>,
    pub(super) lookups: Vec<(Site, Lookup)>,
    pub(super) fields: Vec<((u8, Symbol), Values)>,
}

/// Those of one operand or field.
#[derive(Clone, Debug, Default)]
pub(super) struct Values {
    /// The least and the greatest integer.
    pub range: Option<(i64, i64)>,
    /// Booleans, strings and the like, in order.
    pub words: Vec<String>,
    /// The least and the greatest length of a container.
    pub lengths: Option<(i64, i64)>,
    /// Whether there were more of those, or any that have no short name.
    pub has_others: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Lookup {
    pub was_found: bool,
    pub was_missed: bool,
    /// The rest is kept only until a key is found.
    first_container: Option<Packed>,
    pub has_changed: bool,
    pub sought: Vec<Key>,
    pub present: Vec<Key>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Key {
    pub class: String,
    pub text: String,
}

impl System {
    /// Takes in an evaluation that has returned. This spends steps of its heap, so they must have been counted.
    pub(crate) fn record_sights(
        &self,
        property: usize,
        heap: &Heap,
        sights: &[Sight],
        fields: &[(u8, Symbol, Value)],
        result: Value,
    ) {
        let is_recorded = match self.module.properties[property].kind {
            PropertyKind::Always => heap.truth(result),
            PropertyKind::Eventually => true,
            PropertyKind::Sometimes => false,
        };
        if !is_recorded {
            return;
        }

        let sightings = &mut self.probes.evidence[property].seen().sightings;
        for (node, name, value) in fields {
            entry(&mut sightings.fields, (*node, *name)).add(heap, *value);
        }
        for &Sight { site, operands } in sights {
            let [key, container] = operands;
            match (site, heap.keys_of(container)) {
                (Site::Get(_) | Site::Compare(Comparison::In | Comparison::NotIn, _), Some(keys)) => {
                    entry(&mut sightings.lookups, site).add(heap, operands, &keys)
                }
                (Site::Overlap(_), Some(keys)) => {
                    let lookup = entry(&mut sightings.lookups, site);
                    lookup.note_change(heap, container);
                    for element in heap.contents(key) {
                        lookup.add(heap, [*element, container], &keys);
                    }
                }
                (Site::Affix(_, affix), _) => entry(&mut sightings.lookups, site).add_affix(heap, affix, operands),
                _ => {
                    for (values, operand) in entry(&mut sightings.compared, site).iter_mut().zip(operands) {
                        values.add(heap, operand);
                    }
                }
            }
        }
    }

    /// The integers that the nodes' own code has compared so far.
    pub fn guards(&self) -> Sightings {
        let mut sightings = Sightings::default();
        for ((index, probe), operands) in (0..).zip(&self.probes.comparisons).zip(&self.module.comparisons) {
            if let Some((comparison, ranges)) = probe.ranges()
                && self.module.property_at(operands.at.line).is_none()
            {
                let values = ranges.map(|range| Values { range: Some(range), ..Values::default() });
                sightings.compared.push((Site::Compare(comparison, index), values));
            }
        }
        sightings
    }

    /// What a property has seen so far.
    pub fn sightings(&self, property: usize) -> Sightings {
        self.probes.evidence.get(property).map(|probe| probe.seen().sightings.clone()).unwrap_or_default()
    }
}

fn entry<K: PartialEq, V: Default>(entries: &mut Vec<(K, V)>, key: K) -> &mut V {
    let position = entries.iter().position(|(own, _)| *own == key).unwrap_or(entries.len());
    if position == entries.len() {
        entries.push((key, V::default()));
    }
    &mut entries[position].1
}

/// Returns false if there is no room.
fn insert<T: Ord>(sorted: &mut Vec<T>, item: T, most: usize) -> bool {
    match sorted.binary_search(&item) {
        Err(_) if sorted.len() >= most => return false,
        Err(position) => sorted.insert(position, item),
        Ok(_) => {}
    }
    true
}

fn widen(range: &mut Option<(i64, i64)>, number: i64) {
    let (least, greatest) = range.unwrap_or((number, number));
    *range = Some((least.min(number), greatest.max(number)));
}

impl Values {
    fn add(&mut self, heap: &Heap, value: Value) {
        if let Some(keys) = heap.keys_of(value) {
            return widen(&mut self.lengths, keys.len() as i64);
        }

        let has_name = match value.unmarked() {
            Value::Int(number) => return widen(&mut self.range, number),
            Value::Str(text) => !heap.text(text).contains(ID_MARK) && !has_id(heap.text(text)),
            other => matches!(other, Value::None | Value::Bool(_) | Value::Node(_) | Value::Member { .. }),
        };
        self.has_others = self.has_others || !has_name || !insert(&mut self.words, heap.shown(value), WORDS_MAX);
    }

    /// Its only value, if that is an integer.
    pub fn constant(&self) -> Option<i64> {
        let (least, greatest) =
            self.range.filter(|_| self.words.is_empty() && self.lengths.is_none() && !self.has_others)?;
        (least == greatest).then_some(least)
    }
}

impl Lookup {
    fn add(&mut self, heap: &Heap, [key, container]: [Value; 2], keys: &[Value]) {
        if self.was_found && self.was_missed {
            return;
        }

        // In doubt it counts as found, which warns of nothing.
        let is_found = !matches!(heap.position(keys, 1, key), Ok(None));
        self.was_found |= is_found;
        self.was_missed |= !is_found;
        if self.was_found {
            return;
        }

        self.note_change(heap, container);
        insert(&mut self.sought, Key::of(heap, key), KEYS_MAX);
        for present in keys.iter().take(KEYS_MAX) {
            insert(&mut self.present, Key::of(heap, *present), KEYS_MAX);
        }
    }

    fn note_change(&mut self, heap: &Heap, container: Value) {
        if !self.has_changed && !self.was_found {
            let packed = heap.pack(&[container], Destination::Storage).unwrap_or_default();
            self.has_changed = *self.first_container.get_or_insert_with(|| packed.clone()) != packed;
        }
    }

    /// The strings that are tested take the place of a container's keys.
    fn add_affix(&mut self, heap: &Heap, affix: Affix, [sought, tested]: [Value; 2]) {
        // In doubt, as with a tuple of prefixes, it counts as found.
        let is_found = match (affix, heap.plain(sought), heap.plain(tested)) {
            (Affix::Prefix, Value::Str(part), Value::Str(whole)) => heap.text(whole).starts_with(heap.text(part)),
            (Affix::Suffix, Value::Str(part), Value::Str(whole)) => heap.text(whole).ends_with(heap.text(part)),
            _ => true,
        };
        self.was_found |= is_found;
        self.was_missed |= !is_found;
        if !self.was_found {
            self.has_changed = true;
            insert(&mut self.sought, Key::of(heap, sought), KEYS_MAX);
            insert(&mut self.present, Key::of(heap, tested), KEYS_MAX);
        }
    }
}

impl Key {
    fn of(heap: &Heap, value: Value) -> Key {
        let plain = heap.plain(value);
        Key { class: heap.type_name(plain).to_owned(), text: heap.shown(plain) }
    }
}

impl Heap<'_> {
    /// What `in` searches, if this is a container that can change. A tuple only lists alternatives.
    fn keys_of(&self, container: Value) -> Option<Vec<Value>> {
        if matches!(container, Value::Object(index) if (index as usize) < self.constants.objects.len()) {
            return None;
        }

        let (items, first, stride) = match self.items(container)? {
            (Kind::Dict, items) => (items, 0, 2),
            (Kind::Keys, [dict]) => (self.contents(*dict), 0, 2),
            (Kind::Values, [dict]) => (self.contents(*dict), 1, 2),
            (Kind::List | Kind::Set, items) => (items, 0, 1),
            _ => return None,
        };
        Some(items.iter().skip(first).step_by(stride).copied().collect())
    }
}
