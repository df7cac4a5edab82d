//! A set: a polynomial algorithm if it only grows by distinct elements, and its semantics for the search.

use super::object::Model;
use crate::{Action, History, Object, Value};
use faultline_check::IdMap;
use faultline_check::linearizable::search;
use std::rc::Rc;

/// A set to which each element is added once, and which is only read as a whole.
pub(super) struct Growing<'a> {
    object: &'a Object<'a>,
    /// The operation that adds each element.
    adds: IdMap<Value, u32>,
    /// The reads with their results, smallest first.
    reads: Vec<(u32, &'a [Value])>,
}

impl<'a> Growing<'a> {
    pub fn of(object: &'a Object<'a>) -> Option<Growing<'a>> {
        let mut adds = IdMap::default();
        let mut reads = Vec::new();
        for (operation, index) in object.operations.iter().zip(0..) {
            match operation.action {
                Action::Add(element) | Action::AddNew(element) if adds.insert(element, index).is_none() => {}
                Action::Members(set) => reads.push((index, object.history.members(set))),
                _ => return None,
            }
        }
        reads.sort_by_key(|(_, members)| members.len());
        Some(Growing { object, adds, reads })
    }

    /// A linearization of the history up to a step. The reads are in the order of their sizes, and each element is added
    /// just before the first that has it.
    pub fn linearize(&self, step: u32) -> Option<Vec<u32>> {
        let operations = self.object.until(step);
        let is_completed = |index: u32| self.object.operations[index as usize].returned <= step;
        let mut order = Vec::new();
        let mut is_added = vec![false; operations.len()];
        let mut previous = &[][..];
        for (read, members) in self.reads.iter().filter(|(read, _)| is_completed(*read)) {
            let first = order.len();
            let mut old = previous.iter().peekable();
            for element in members.iter().filter(|element| old.next_if_eq(element).is_none()) {
                let add = *self.adds.get(element)?;
                *is_added.get_mut(add as usize)? = true;
                order.push(add);
            }
            if old.peek().is_some() {
                return None;
            }
            order[first..].sort_unstable();
            order.push(*read);
            previous = members;
        }
        let is_unread = |index: &u32| !operations[*index as usize].action.is_read() && !is_added[*index as usize];
        order.extend((0..operations.len() as u32).filter(is_unread).filter(|index| is_completed(*index)));
        self.object.respects_real_time(&order).then_some(order)
    }
}

pub(super) struct Set<'a>(&'a History);

pub(super) fn model<'a>(object: &Object<'a>) -> Model<Set<'a>> {
    Model::new(object, Set(object.history), |_, operation| Some(operation.action))
}

impl search::Object for Set<'_> {
    /// In ascending order.
    type State = Rc<[Value]>;
    type Action = Action;

    fn initial(&self) -> Rc<[Value]> {
        Rc::default()
    }

    fn step(&self, set: &Rc<[Value]>, action: &Action) -> Option<Rc<[Value]>> {
        match *action {
            Action::AddNew(element) if set.binary_search(&element).is_ok() => None,
            Action::RemovePresent(element) if set.binary_search(&element).is_err() => None,
            Action::Add(element) | Action::AddNew(element) if set.binary_search(&element).is_err() => {
                let (before, after) = set.split_at(set.partition_point(|other| *other < element));
                Some([before, &[element], after].concat().into())
            }
            Action::Remove(element) | Action::RemovePresent(element) => {
                Some(set.iter().copied().filter(|other| *other != element).collect())
            }
            Action::Contains(element, is_in) if set.binary_search(&element).is_ok() != is_in => None,
            Action::Members(members) if self.0.members(members) != &**set => None,
            _ => Some(set.clone()),
        }
    }

    fn is_read(&self, action: &Action) -> bool {
        action.is_read()
    }

    /// An element can wait until a response needs it to change.
    fn helps(&self, before: &Rc<[Value]>, after: &Rc<[Value]>, next: &Action) -> bool {
        let (smaller, larger) = if before.len() < after.len() { (before, after) } else { (after, before) };
        let changed = larger[smaller.iter().zip(larger.iter()).take_while(|(one, other)| one == other).count()];
        match *next {
            Action::Contains(element, is_in) => element == changed && is_in == (after.len() > before.len()),
            Action::AddNew(element) => element == changed && after.len() < before.len(),
            Action::RemovePresent(element) => element == changed && after.len() > before.len(),
            Action::Members(members) => {
                self.0.members(members).binary_search(&changed).is_ok() == (after.len() > before.len())
            }
            _ => false,
        }
    }

    fn heap_bytes(&self, set: &Rc<[Value]>) -> usize {
        2 * size_of::<usize>() + size_of_val(&**set)
    }
}
