//! A mutex for the search. Only its holder can release it, and fencing tokens increase with every acquisition.

use super::object::Model;
use crate::{Action, Object, Value};
use faultline_check::IdMap;
use faultline_check::linearizable::search;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Owner {
    Process(Value),
    /// After an indeterminate operation, Jepsen gives a client a new process number. So any process may release a lock
    /// that such a process took.
    Renumbered,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Step {
    Acquire(Owner, Option<i64>),
    Release(Owner),
    FindHeld,
    FindNotHeldBy(Value),
}

pub(super) struct Mutex;

pub(super) fn model(object: &Object) -> Model<Mutex> {
    let is_renumbered: IdMap<Value, bool> =
        object.operations.iter().map(|last| (last.process, !last.is_completed())).collect();
    Model::new(object, Mutex, |_, operation| {
        let owner =
            if is_renumbered[&operation.process] { Owner::Renumbered } else { Owner::Process(operation.process) };
        Some(match operation.action {
            Action::Acquire { token } => {
                Step::Acquire(owner, (token != Value::NIL).then(|| object.history.integer(token)))
            }
            Action::FailedAcquire => Step::FindHeld,
            Action::FailedRelease => Step::FindNotHeldBy(operation.process),
            _ => Step::Release(owner),
        })
    })
}

impl search::Object for Mutex {
    /// The holder, and the latest token.
    type State = (Option<Owner>, Option<i64>);
    type Action = Step;

    fn initial(&self) -> Self::State {
        (None, None)
    }

    fn step(&self, &(holder, latest): &Self::State, step: &Step) -> Option<Self::State> {
        match (*step, holder) {
            (Step::Acquire(owner, token), None) if token.is_none() || token > latest => {
                Some((Some(owner), token.or(latest)))
            }
            (Step::Release(owner), Some(holder)) if holder == owner || holder == Owner::Renumbered => {
                Some((None, latest))
            }
            (Step::FindHeld, Some(_)) => Some((holder, latest)),
            (Step::FindNotHeldBy(process), _) if holder != Some(Owner::Process(process)) => Some((holder, latest)),
            _ => None,
        }
    }

    fn is_read(&self, step: &Step) -> bool {
        matches!(step, Step::FindHeld | Step::FindNotHeldBy(_))
    }
}
