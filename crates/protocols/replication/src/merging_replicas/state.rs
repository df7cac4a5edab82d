//! The CRDTs: state, update, merge and query.

use super::settings::{Merge, Mistake, Settings};
use super::value::{Item, Name, Object, STOCK, Update, Value, set_of};
use crate::components::causality::{Dot, Siblings, VersionVector};
use faultline_protocol::prelude::*;

/// A G-Counter: each replica increments its own entry, and the value is their sum.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Counter(pub VersionVector);

impl Counter {
    fn increment(&mut self, author: NodeId) {
        self.0.insert(self.0.next_dot(author));
    }

    /// Takes the element-wise maximum.
    fn merge(&mut self, other: &Counter, mistake: Mistake) {
        if mistake != Mistake::SumOnMerge {
            return self.0.merge(&other.0);
        }
        for Dot { replica, counter } in other.0.entries() {
            self.0.insert(Dot { replica, counter: counter.saturating_add(self.0.counter(replica)) });
        }
    }

    fn of(&self, author: NodeId) -> i64 {
        self.0.counter(author).into()
    }

    fn sum(&self) -> i64 {
        self.0.entries().map(|entry| i64::from(entry.counter)).sum()
    }
}

/// An LWW register: the later timestamp wins, and the greater value breaks ties.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Stamped {
    /// By the writer's clock; `None` before the first write.
    pub time: Option<WallTime>,
    pub value: Value,
}

impl Stamped {
    fn merge(&mut self, other: &Stamped) {
        if other > self {
            self.clone_from(other);
        }
    }
}

/// A replica's CRDT state. All replicas in a run have the same variant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum State {
    /// An OR-Set: each add has a dot, and a remove drops the dots it has observed. The version vector tells a removed
    /// add from an unknown one.
    AddWins(Siblings<Item>),
    /// A 2P-Set: two grow-only sets, so a remove is permanent.
    TwoPhase {
        added: Vec<Item>,
        removed: Vec<Item>,
    },
    /// A mistake: a plain set, with no metadata.
    Union(Vec<Item>),
    Likes(Counter),
    /// A PN-Counter: two G-Counters.
    Stock {
        restocked: Counter,
        sold: Counter,
    },
    /// A multi-value register.
    Names(Siblings<Name>),
    /// An LWW register over the whole value, updated by read-modify-write.
    LastWrite(Stamped),
}

impl State {
    /// The initial state.
    pub fn initial(settings: &Settings) -> State {
        match (settings.merge, settings.object()) {
            (Merge::LastWrite, object) => State::LastWrite(Stamped { time: None, value: Value::initial(object) }),
            (Merge::TwoPhase, Object::List) => State::TwoPhase { added: Vec::new(), removed: Vec::new() },
            (_, Object::List) if settings.mistake == Mistake::Union => State::Union(Vec::new()),
            (_, Object::List) => State::AddWins(Siblings::default()),
            (_, Object::Likes) => State::Likes(Counter::default()),
            (_, Object::Stock) => State::Stock { restocked: Counter::default(), sold: Counter::default() },
            (_, Object::Name) => State::Names(Siblings::default()),
        }
    }

    /// Applies an update that `author` makes at `time` by its clock.
    pub fn update(&mut self, author: NodeId, update: Update, time: WallTime) {
        match (self, update) {
            (State::AddWins(set), Update::Add(item)) => {
                // The new dot supersedes this item's older dots, and no other item's.
                set.discard(|held| *held == item);
                set.write(author, &VersionVector::default(), item);
            }
            (State::AddWins(set), Update::Remove(item)) => set.discard(|held| *held == item),
            (State::TwoPhase { added: items, .. } | State::Union(items), Update::Add(item))
            | (State::TwoPhase { removed: items, .. }, Update::Remove(item)) => union_with(items, &[item]),
            (State::Union(items), Update::Remove(item)) => items.retain(|held| *held != item),
            (State::Likes(counter), Update::Like)
            | (State::Stock { restocked: counter, .. }, Update::Restock)
            | (State::Stock { sold: counter, .. }, Update::Sell) => counter.increment(author),
            (State::Names(names), Update::Rename(name)) => {
                let seen = names.context().clone();
                names.write(author, &seen, name);
            }
            (State::LastWrite(held), _) => held.merge(&Stamped { time: Some(time), value: held.value.after(update) }),
            _ => {}
        }
    }

    /// Merges another replica's state.
    pub fn merge(&mut self, other: &State, mistake: Mistake) {
        match (self, other) {
            (State::AddWins(set), State::AddWins(other)) => set.merge(other),
            (State::TwoPhase { added, removed }, State::TwoPhase { added: also_added, removed: also_removed }) => {
                union_with(added, also_added);
                union_with(removed, also_removed);
            }
            (State::Union(items), State::Union(other)) => union_with(items, other),
            (State::Likes(likes), State::Likes(other)) => likes.merge(other, mistake),
            (State::Stock { restocked, sold }, State::Stock { restocked: also_restocked, sold: also_sold }) => {
                restocked.merge(also_restocked, mistake);
                sold.merge(also_sold, mistake);
            }
            (State::Names(names), State::Names(other)) => names.merge(other),
            (State::LastWrite(held), State::LastWrite(other)) => held.merge(other),
            _ => {}
        }
    }

    /// The user-visible value.
    pub fn value(&self) -> Value {
        match self {
            State::AddWins(set) => Value::List(set_of(set.values())),
            State::TwoPhase { added, removed } => Value::List(set_of(added.iter().filter(|it| !removed.contains(it)))),
            State::Union(items) => Value::List(items.clone()),
            State::Likes(likes) => Value::Likes(likes.sum()),
            State::Stock { restocked, sold } => Value::Stock(STOCK + restocked.sum() - sold.sum()),
            State::Names(names) => Value::Names(set_of(names.values())),
            State::LastWrite(held) => held.value.clone(),
        }
    }

    /// The remaining quota of `author`: its restocks, plus the initial stock for the first replica. No other replica
    /// changes these entries, so no coordination is needed.
    pub fn share(&self, author: NodeId) -> i64 {
        let State::Stock { restocked, sold } = self else { return 0 };
        let initial = if author == NodeId(0) { STOCK } else { 0 };
        initial + restocked.of(author) - sold.of(author)
    }

    /// Its size, in values and vector entries.
    pub fn entries(&self) -> usize {
        match self {
            State::AddWins(set) => set.values().len() + set.context().entries().len(),
            State::TwoPhase { added, removed } => added.len() + removed.len(),
            State::Union(items) | State::LastWrite(Stamped { value: Value::List(items), .. }) => items.len(),
            State::Likes(likes) => likes.0.entries().len(),
            State::Stock { restocked, sold } => restocked.0.entries().len() + sold.0.entries().len(),
            State::Names(names) => names.values().len() + names.context().entries().len(),
            State::LastWrite(_) => 1,
        }
    }
}

fn union_with(items: &mut Vec<Item>, more: &[Item]) {
    *items = set_of(items.iter().chain(more));
}
