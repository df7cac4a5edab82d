//! What has changed inside a dict, for a card that has no room for all of it.

use super::{Snapshot, System};
use crate::limits;
use crate::runtime::heap::Heap;
use crate::runtime::value::{Kind, Value};

/// The first few of a dict's changes are enough to fill a card.
const CHANGES_MAX: usize = 3;
const DEPTH_MAX: usize = 3;

/// The changed entries of a field with their paths, as in `SAVE10.used=True`, and with their own keys only.
pub type Changes = Vec<[String; 2]>;

impl System {
    /// For each of [`System::shown_fields`]: what differs between two states, if it is a dict in both.
    pub fn changes(&self, node: u8, before: Snapshot, after: Snapshot) -> Vec<Changes> {
        let mut heap = self.heap(limits::STEPS);
        let [old, new] = [before, after].map(|snapshot| self.unpack_fields(&mut heap, node, snapshot));
        let mut all = Vec::new();
        for (index, _) in self.nodes[usize::from(node)].fields.iter().enumerate().filter(|(_, it)| it.is_shown) {
            let mut changes = Vec::new();
            compare(&mut heap, (old[index], new[index]), ("", 0), &mut changes);
            all.push(changes);
        }
        all
    }

    /// Those of [`System::shown_fields`] that are dicts or lists, with each entry's key and value.
    pub fn entries(&self, node: u8, snapshot: Snapshot) -> Vec<(&str, Vec<[String; 2]>)> {
        let mut heap = self.heap(0);
        let fields = self.nodes[usize::from(node)].fields.iter().zip(self.unpack_fields(&mut heap, node, snapshot));

        // A row's values say more than its columns' names, where there is no room for both.
        let brief = |value| match entries(&heap, value) {
            Some(cells) if !cells.is_empty() => {
                cells.iter().map(|(_, cell)| heap.shown(*cell)).collect::<Vec<_>>().join(", ")
            }
            _ => heap.shown(value),
        };
        let listed = |value| match heap.items(value)? {
            (Kind::List, items) => Some(items.iter().map(|item| [String::new(), brief(*item)]).collect()),
            _ => Some(entries(&heap, value)?.into_iter().map(|(key, value)| [key, brief(value)]).collect()),
        };
        let shown = fields.filter(|(field, _)| field.is_shown);
        shown.filter_map(|(field, value)| Some((self.module.name(field.name), listed(value)?))).collect()
    }
}

/// The entries of a dict or the fields of a dataclass.
fn entries(heap: &Heap, value: Value) -> Option<Vec<(String, Value)>> {
    Some(match heap.items(value)? {
        (Kind::Dict, items) => items.as_chunks::<2>().0.iter().map(|pair| (heap.shown(pair[0]), pair[1])).collect(),
        (Kind::Record { class, .. }, items) => heap.class(class).names.iter().cloned().zip(items.to_vec()).collect(),
        _ => return None,
    })
}

/// Adds the differences between two values. Returns false if they have no entries to compare.
fn compare(heap: &mut Heap, (old, new): (Value, Value), (path, depth): (&str, usize), changes: &mut Changes) -> bool {
    let Some((mut old, new)) = entries(heap, old).zip(entries(heap, new)) else { return false };
    for (key, value) in new {
        // Both are in insertion order, so the search rarely passes an entry.
        let before = old.iter().position(|(own, _)| *own == key).map(|index| old.remove(index).1);
        let is_described = before.is_some_and(|before| {
            heap.compare(crate::bytecode::Comparison::Equal, before, value).unwrap_or(true)
                || (depth < DEPTH_MAX && compare(heap, (before, value), (&format!("{path}{key}."), depth + 1), changes))
        });
        if !is_described && changes.len() < CHANGES_MAX {
            let entry = format!("{key}={}", heap.shown(value));
            changes.push([format!("{path}{entry}"), entry]);
        }
    }

    // The entries that remain have been deleted.
    let room = CHANGES_MAX.saturating_sub(changes.len());
    changes.extend(old.iter().take(room).map(|(key, _)| [format!("del {path}{key}"), format!("del {key}")]));
    true
}
