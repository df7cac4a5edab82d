//! The indeterminate operations, and which of them a configuration has used.

use super::{Interval, NEVER};
use crate::IdMap;

/// A set of used operations, as an index into [`Pool::sets`].
#[derive(Clone, Copy)]
pub struct Used(u32);

/// Interchangeable operations. They are used in invocation order.
///
/// That loses nothing: they have no response, so an earlier one is available wherever a later one is.
struct Class {
    /// Each operation with its invocation step.
    members: Vec<(u32, u32)>,
    used: u32,
}

/// The set `rest`, with one more member of a class.
struct Set {
    rest: Used,
    class: u32,
    used: u32,
    is_on_trail: bool,
}

pub struct Pool {
    /// In the order of their first invocations.
    classes: Vec<Class>,
    /// Every set that has been on the trail. The first is empty.
    sets: Vec<Set>,
    current: Used,
    is_reusable: bool,
}

impl Pool {
    pub fn of(operations: &[Interval], is_reusable: bool) -> Pool {
        let mut classes = Vec::new();
        let mut by_action = IdMap::default();
        for (index, operation) in (0..).zip(operations).filter(|(_, operation)| operation.returned == NEVER) {
            let class = *by_action.entry(operation.action).or_insert_with(|| {
                classes.push(Class { members: Vec::new(), used: 0 });
                classes.len() - 1
            });
            classes[class].members.push((index, operation.called));
        }
        let empty = Set { rest: Used(0), class: 0, used: 0, is_on_trail: true };
        Pool { classes, sets: vec![empty], current: Used(0), is_reusable }
    }

    pub fn is_empty(&self) -> bool {
        self.classes.is_empty()
    }

    /// The first unused operation invoked before step `due`, in this class or a later one. Moves `class` past it.
    pub fn next_available(&self, class: &mut u32, due: u32, examined: &mut usize) -> Option<u32> {
        loop {
            let Class { members, used } = self.classes.get(*class as usize).filter(|it| it.members[0].1 < due)?;
            *class += 1;
            *examined += 1;
            if let Some((operation, _)) = members.get(*used as usize).filter(|(_, called)| *called < due) {
                return Some(*operation);
            }
        }
    }

    /// Uses a class's next operation.
    pub fn take(&mut self, class: u32) {
        if !self.is_reusable {
            let used = &mut self.classes[class as usize].used;
            *used += 1;
            self.sets.push(Set { rest: self.current, class, used: *used, is_on_trail: true });
            self.current = Used(self.sets.len() as u32 - 1);
        }
    }

    /// Undoes the latest [`Pool::take`].
    pub fn put_back(&mut self) {
        if !self.is_reusable {
            let set = &mut self.sets[self.current.0 as usize];
            self.classes[set.class as usize].used -= 1;
            set.is_on_trail = false;
            self.current = set.rest;
        }
    }

    /// The operations on the trail.
    pub fn used(&self) -> Used {
        self.current
    }

    /// Whether all operations of a set are in use, after taking one more of a class.
    pub(crate) fn has_used(&self, mut set: Used, taking: Option<u32>, examined: &mut usize) -> bool {
        loop {
            let Set { rest, class, used, is_on_trail } = self.sets[set.0 as usize];
            *examined += 1;
            if is_on_trail || self.classes[class as usize].used + u32::from(taking == Some(class)) < used {
                return is_on_trail;
            }
            set = rest;
        }
    }

    pub fn bytes(&self) -> usize {
        self.sets.capacity() * size_of::<Set>()
    }
}
