//! A FIFO queue: a polynomial algorithm if its values are unique, and its semantics for the search.

use super::object::Model;
use crate::{Action, Object, Operation, Value};
use faultline_check::IdMap;
use faultline_check::linearizable::search::{self, NEVER};
use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

pub(super) fn has_unique_values(object: &Object) -> bool {
    let mut enqueued = IdMap::default();
    let is_new = |operation: &Operation| match operation.action {
        Action::Enqueue(value) => enqueued.insert(value, ()).is_none(),
        _ => true,
    };
    object.operations.iter().all(is_new)
}

/// A linearization of the history up to a step, if values are unique.
///
/// It dequeues as early and enqueues as late as possible, which keeps the queue as short as any linearization can. A
/// value is enqueued ahead of its deadline only if it must be dequeued before one whose deadline has come.
pub(super) fn linearize(object: &Object, step: u32) -> Option<Vec<u32>> {
    let operations = object.until(step);
    let is_completed = |index: u32| operations[index as usize].returned <= step;
    let mut sweep = Sweep { operations, ..Sweep::default() };
    let mut dequeues = IdMap::default();
    let mut events = Vec::new();
    for (operation, index) in operations.iter().zip(0..) {
        events.push((operation.called, index));
        if is_completed(index) {
            events.push((operation.returned, index));
            if matches!(operation.action, Action::Dequeue(value) if value != Value::NIL && dequeues.insert(value, index).is_some())
            {
                return None;
            }
        } else if matches!(operation.action, Action::Dequeue(_)) {
            sweep.spare.push_back(index);
        }
    }
    events.sort_unstable();
    let mut is_linearized = vec![false; operations.len()];
    for (now, index) in events {
        let operation = &operations[index as usize];
        let linearized = sweep.order.len();
        let entry = |value| {
            let dequeue = dequeues.get(&value).copied();
            (dequeue.map_or(NEVER, |dequeue: u32| operations[dequeue as usize].returned), index, dequeue)
        };
        match operation.action {
            Action::Enqueue(value) if now == operation.called => _ = sweep.waiting.insert(entry(value)),
            Action::Enqueue(value) => sweep.enqueue(entry(value)),
            Action::Dequeue(_) if !is_completed(index) => {}
            Action::Dequeue(Value::NIL) if now == operation.called => sweep.empty.push(index),
            _ => {
                // The deadline of a dequeue is also that of its enqueue.
                if let Some(first) = sweep.waiting.first().filter(|(deadline, ..)| *deadline == now) {
                    sweep.enqueue(*first);
                }
            }
        }
        sweep.dequeue(now);
        sweep.order[linearized..].iter().for_each(|index| is_linearized[*index as usize] = true);
        if now == operation.returned && !is_linearized[index as usize] {
            return None;
        }
    }
    Some(sweep.order)
}

/// An enqueue: the response step of its value's dequeue, the enqueue, and that dequeue.
type Entry = (u32, u32, Option<u32>);

#[derive(Default)]
struct Sweep<'a> {
    operations: &'a [Operation],
    order: Vec<u32>,
    /// The enqueues that are invoked but not linearized.
    waiting: BTreeSet<Entry>,
    /// For each value in the queue, its dequeue.
    queue: VecDeque<Option<u32>>,
    /// The dequeues that found the queue empty, and are invoked but not linearized.
    empty: Vec<u32>,
    /// The dequeues without a response, in invocation order. They remove the values that no response returns.
    spare: VecDeque<u32>,
}

impl Sweep<'_> {
    /// Linearizes an enqueue unless that has happened, after those whose values must be dequeued before its own.
    fn enqueue(&mut self, entry @ (_, _, dequeue): Entry) {
        if !self.waiting.remove(&entry) {
            return;
        }
        let dequeue = dequeue.or_else(|| self.spare.pop_front());
        let earliest = dequeue.map_or(NEVER, |dequeue| self.operations[dequeue as usize].called);
        while let Some(&(_, other, its_dequeue)) = self.waiting.first().filter(|(deadline, ..)| *deadline < earliest) {
            self.waiting.pop_first();
            self.order.push(other);
            self.queue.push_back(its_dequeue);
        }
        self.order.push(entry.1);
        self.queue.push_back(dequeue);
    }

    /// Linearizes all dequeues that are possible at a step.
    fn dequeue(&mut self, now: u32) {
        while let Some(dequeue) =
            self.queue.front().copied().flatten().filter(|it| self.operations[*it as usize].called <= now)
        {
            self.queue.pop_front();
            self.order.push(dequeue);
        }
        if self.queue.is_empty() {
            self.order.append(&mut self.empty);
        }
    }
}

pub(super) struct Queue;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Step {
    Enqueue(Value),
    /// None without a response.
    Dequeue(Option<Value>),
}

pub(super) fn model(object: &Object) -> Model<Queue> {
    Model::new(object, Queue, |_, operation| match operation.action {
        Action::Enqueue(value) => Some(Step::Enqueue(value)),
        Action::Dequeue(value) => Some(Step::Dequeue(operation.is_completed().then_some(value))),
        _ => None,
    })
}

impl search::Object for Queue {
    type State = Rc<[Value]>;
    type Action = Step;

    fn initial(&self) -> Rc<[Value]> {
        Rc::default()
    }

    fn step(&self, queue: &Rc<[Value]>, step: &Step) -> Option<Rc<[Value]>> {
        let (first, rest) = queue.split_first().unwrap_or((&Value::NIL, &[]));
        match *step {
            Step::Enqueue(value) => Some(queue.iter().copied().chain([value]).collect()),
            Step::Dequeue(value) => value.is_none_or(|value| value == *first).then(|| rest.into()),
        }
    }

    fn is_read(&self, step: &Step) -> bool {
        *step == Step::Dequeue(Some(Value::NIL))
    }

    fn heap_bytes(&self, queue: &Rc<[Value]>) -> usize {
        2 * size_of::<usize>() + size_of_val(&**queue)
    }
}
