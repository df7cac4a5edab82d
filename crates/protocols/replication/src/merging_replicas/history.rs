//! Causal histories: the updates that a replica has received, and which of them are superseded.
//!
//! A history accompanies each state, like a history variable in a specification. Updates, merges and mistakes never
//! read it. It gives the properties the expected value, and tells a replica when to stop sending.

use super::value::{Item, Object, Update, Value};
use crate::components::causality::{Dot, VersionVector};
use faultline_protocol::prelude::*;

/// An update with its unique dot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct DottedUpdate {
    pub dot: Dot,
    pub update: Update,
    /// Superseded by a causally later remove, add or rename.
    is_overruled: bool,
}

/// One replica's causal history.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct History {
    seen: VersionVector,
    /// Sorted by dot.
    updates: Vec<DottedUpdate>,
}

impl History {
    /// Records an update that causally follows this whole history.
    pub fn record(&mut self, author: NodeId, update: Update) -> DottedUpdate {
        for earlier in &mut self.updates {
            earlier.is_overruled |= update.overrules(earlier.update);
        }
        let made = DottedUpdate { dot: self.seen.next_dot(author), update, is_overruled: false };
        self.insert(made);
        made
    }

    /// The history after data loss. The loss is its first event, so no earlier message appears to cover it.
    pub fn after_loss(author: NodeId) -> History {
        History { seen: [Dot { replica: author, counter: 1 }].into_iter().collect(), updates: Vec::new() }
    }

    /// Adds one update.
    pub fn insert(&mut self, made: DottedUpdate) {
        self.seen.insert(made.dot);
        match self.search(made.dot) {
            Ok(index) => self.updates[index].is_overruled |= made.is_overruled,
            Err(index) => self.updates.insert(index, made),
        }
    }

    /// Adds all of `other`'s updates.
    pub fn merge(&mut self, other: &History) {
        self.seen.merge(&other.seen);
        other.updates.iter().for_each(|made| self.insert(*made));
    }

    /// The history's version vector. With state-based replication, it implies all earlier events.
    pub fn seen(&self) -> &VersionVector {
        &self.seen
    }

    pub fn updates(&self) -> &[DottedUpdate] {
        &self.updates
    }

    pub fn contains(&self, dot: Dot) -> bool {
        self.search(dot).is_ok()
    }

    /// Lost updates: adds and renames that are not superseded, yet missing from the value.
    pub fn lost(&self, value: &Value) -> impl Iterator<Item = DottedUpdate> {
        self.live_updates().filter(move |made| match (made.update, value) {
            (Update::Add(item), _) => !value.has(item),
            (Update::Rename(name), Value::Names(names)) => !names.contains(&name),
            _ => false,
        })
    }

    /// A resurrected item: present although every add of it was removed.
    pub fn revived(&self, value: &Value) -> Option<Item> {
        Item::ALL.into_iter().find(|item| value.has(*item) && !self.is_live(Update::Add(*item)))
    }

    /// The items with a concurrent add and remove, neither superseded.
    pub fn contested(&self) -> impl Iterator<Item = Item> {
        Item::ALL.into_iter().filter(|item| self.is_live(Update::Add(*item)) && self.is_live(Update::Remove(*item)))
    }

    /// The counter's value if each update counts exactly once.
    pub fn counted(&self, object: Object) -> Value {
        self.updates.iter().fold(Value::initial(object), |value, made| value.after(made.update))
    }

    fn live_updates(&self) -> impl Iterator<Item = DottedUpdate> {
        self.updates.iter().copied().filter(|made| !made.is_overruled)
    }

    fn is_live(&self, update: Update) -> bool {
        self.live_updates().any(|made| made.update == update)
    }

    fn search(&self, dot: Dot) -> Result<usize, usize> {
        self.updates.binary_search_by_key(&dot, |made| made.dot)
    }
}
