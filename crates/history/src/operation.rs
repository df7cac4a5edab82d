//! One operation of a history.

use crate::{Set, Value};
use faultline_check::linearizable::search::NEVER;

/// An invocation and what its response revealed. The response's part is nil in an indeterminate operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// Of a register or a counter.
    Read(Value),
    Write(Value),
    Delete,
    CompareAndSet {
        expected: Value,
        new: Value,
    },
    Append(Value),
    /// `result` is the counter's new value, if the history records it.
    Increment {
        by: Value,
        result: Value,
    },
    Acquire {
        token: Value,
    },
    Release,
    Add(Value),
    Remove(Value),
    Contains(Value, bool),
    /// A read of a whole set.
    Members(Set),
    Enqueue(Value),
    /// Nil from an empty queue.
    Dequeue(Value),
    /// It returned false, so the register held another value.
    FailedCompareAndSet {
        expected: Value,
        new: Value,
    },
    /// A try-lock that returned false, so the lock was held.
    FailedAcquire,
    /// It returned false, so its process did not hold the lock.
    FailedRelease,
    /// An add that returned true, so the element was absent.
    AddNew(Value),
    /// A removal that returned true.
    RemovePresent(Value),
}

impl Action {
    /// Whether it never changes the object.
    pub fn is_read(self) -> bool {
        use Action::*;
        matches!(self, Read(_) | Contains(..) | Members(_) | FailedCompareAndSet { .. } | FailedAcquire | FailedRelease)
    }

    /// The action, given that it returned true.
    pub(crate) fn confirmed(self) -> Action {
        match self {
            Action::Add(element) => Action::AddNew(element),
            Action::Remove(element) => Action::RemovePresent(element),
            other => other,
        }
    }

    /// What it observed by returning false, or by not finding its key. `None` if it merely failed.
    pub(crate) fn denied(self, is_not_found: bool) -> Option<Action> {
        Some(match (self, is_not_found) {
            (Action::Read(_) | Action::Delete, true) => Action::Read(Value::NIL),
            (Action::Dequeue(_) | Action::Members(_), true) => self,
            (Action::CompareAndSet { expected: Value::NIL, .. }, true) => return None,
            (Action::CompareAndSet { expected, new }, _) => Action::FailedCompareAndSet { expected, new },
            (Action::Acquire { .. }, false) => Action::FailedAcquire,
            (Action::Release, _) => Action::FailedRelease,
            (Action::Add(element), false) => Action::Contains(element, true),
            (Action::Remove(element) | Action::Contains(element, _), _) => Action::Contains(element, false),
            _ => return None,
        })
    }

    /// The value that a register must not hold.
    pub(crate) fn unexpected(self) -> Option<Value> {
        if let Action::FailedCompareAndSet { expected, .. } = self { Some(expected) } else { None }
    }

    /// The value that it puts in a register, whatever was there.
    pub(crate) fn written(self) -> Option<Value> {
        match self {
            Action::Write(value) | Action::CompareAndSet { new: value, .. } => Some(value),
            Action::Delete => Some(Value::NIL),
            _ => None,
        }
    }

    /// The value that a register must hold for it to succeed.
    pub(crate) fn expected(self) -> Option<Value> {
        match self {
            Action::Read(value) | Action::CompareAndSet { expected: value, .. } => Some(value),
            _ => None,
        }
    }
}

/// A byte range of the history's text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub start: u32,
    pub end: u32,
}

/// An operation. Times are *steps*: invocations and responses are numbered from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    pub process: Value,
    /// Nil in a history without keys.
    pub key: Value,
    pub action: Action,
    /// The version in the response; nil if there is none.
    pub version: Value,
    /// 0 if the invocation precedes an excerpt.
    pub called: u32,
    /// `u32::MAX` for an indeterminate operation, which may take effect at any later time, or never.
    pub returned: u32,
    pub invocation: Span,
    /// The same as the invocation if there is no response.
    pub response: Span,
}

impl Operation {
    pub fn is_completed(&self) -> bool {
        self.returned != NEVER
    }

    /// The value that a completed read or compare-and-set found.
    pub fn found(&self) -> Option<Value> {
        self.action.expected().filter(|_| self.is_completed())
    }

    /// Whether its response reveals anything about the object.
    pub(crate) fn observes(&self) -> bool {
        let is_blind = match self.action {
            Action::Increment { result, .. } => result == Value::NIL,
            Action::Write(_) | Action::Delete | Action::Append(_) => self.version == Value::NIL,
            Action::Add(_) | Action::Remove(_) | Action::Enqueue(_) => true,
            _ => false,
        };
        self.is_completed() && !is_blind
    }
}
