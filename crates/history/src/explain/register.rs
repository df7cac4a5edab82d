//! Violations of a register: a failed write that was read, and otherwise what the simulator says about its own histories.

use super::{Case, Explanation, appends};
use crate::{Action, Object, Operation, Value, Verdict};
use faultline_check::linearizable::Effort;
use faultline_check::linearizable::contradiction::{Access, Violation, contradiction};
use faultline_check::linearizable::search::NEVER;
use faultline_text::{Text, say};
use std::cell::Cell;

/// The budget for the details of an explanation, in configurations and in copied operations.
const WORK_MAX: u64 = 1_000_000;
const BYTES_MAX: usize = 64 << 20;

pub(super) fn explain(case: &Case) -> Explanation {
    if let Some(explanation) = failed_comparison(case).or_else(|| failed_write(case)).or_else(|| appends::explain(case))
    {
        return explanation;
    }
    let found = contradiction(&Register { case, work: Cell::new(0) });
    let conflicting = found.excluded_by.iter().map(|index| *index as usize);
    Explanation { possible: found.possible, ..Explanation::new(found.text, conflicting) }
}

fn failed_comparison(case: &Case) -> Option<Explanation> {
    let expected = case.violating.action.unexpected()?;
    let shows = |other: &Operation| other.action.written().or(other.found()) == Some(expected);
    let me = case.me();
    let value = case.object.history.short(expected);
    let says = say!(
        "{me}'s compare-and-set returned false, but the register held the expected value, {value}.",
        "{me:#}的 CAS 返回了 false，但寄存器的值正是预期的 {value}。"
    );
    Some(Explanation::new(says, case.earlier().rfind(|(_, other)| shows(other)).map(|(index, _)| index)))
}

/// A failed write of the value that was found, if it is the value's only source or the latest write. A compare-and-set
/// fails routinely, so only being the only source counts against it.
fn failed_write(case: &Case) -> Option<Explanation> {
    let value = case.violating.found()?;
    let writes = |operation: &Operation| operation.action.written() == Some(value);
    let has_source = value == case.object.initial || case.others().any(|(_, other)| writes(other));
    let latest = case.earlier().filter(|(_, other)| !other.action.is_read()).map(|(_, other)| other.called).max();
    let is_latest = |failed: &Operation| failed.action.expected().is_none() && Some(failed.called) > latest;
    let failed = case.failed().find(|failed| writes(failed) && (!has_source || is_latest(failed)))?;
    Some(case.blame(observation(case, value), failed))
}

/// "p1 read 7".
pub(super) fn observation(case: &Case, value: Value) -> Text {
    let me = case.me();
    let value = case.object.history.short(value);
    match case.violating.action {
        Action::Read(_) => say!("{me} read {value}", "{me:#}读到 {value}"),
        _ => say!("{me} replaced {value}", "{me:#}通过 CAS 替换了 {value}"),
    }
}

struct Register<'a> {
    case: &'a Case<'a>,
    work: Cell<u64>,
}

impl Violation for Register<'_> {
    type Value = Value;

    fn count(&self) -> usize {
        self.case.object.operations.len()
    }

    fn violating(&self) -> usize {
        self.case.index
    }

    fn access(&self, index: usize) -> Access<Value> {
        let operation = &self.case.object.operations[index];
        Access {
            is_own: operation.process == self.case.violating.process,
            called: operation.called.into(),
            returned: if operation.is_completed() { operation.returned.into() } else { u64::MAX },
            is_read: operation.action.is_read(),
            found: operation.found(),
            written: operation.action.written(),
        }
    }

    fn version(&self) -> Option<String> {
        self.text(self.case.violating.version).map(str::to_owned)
    }

    fn may_append(&self, index: usize, value: Value) -> bool {
        let history = self.case.object.history;
        let Action::Append(appended) = self.case.object.operations[index].action else { return false };
        match (history.appends_to_lists, self.text(value), self.text(appended)) {
            (true, Some(list), Some(element)) => list.strip_suffix(']').is_some_and(|list| list.ends_with(element)),
            (_, text, suffix) => text.is_some_and(|text| text.ends_with(suffix.unwrap_or_default())),
        }
    }

    fn initial(&self) -> Value {
        self.case.object.initial
    }

    fn text(&self, value: Value) -> Option<&str> {
        self.case.object.history.text(value)
    }

    fn client(&self, index: usize) -> Text {
        self.case.client(&self.case.object.operations[index])
    }

    fn is_linearizable(&self, instead: Option<Value>, without: &[usize]) -> Option<bool> {
        let Case { object, index, violating } = *self.case;
        let mut effort = Effort::up_to(WORK_MAX.checked_sub(self.work.get() + self.count() as u64)?);
        let kept = object.operations.iter().enumerate().filter(|(other, _)| !without.contains(other));
        let operations = kept.map(|(other, operation)| match instead.filter(|_| other == index) {
            Some(value) => Operation { action: Action::Read(value), version: Value::NIL, ..*operation },
            None if operation.returned > violating.returned => Operation { returned: NEVER, ..*operation },
            None => *operation,
        });
        let verdict =
            Object { operations: &operations.collect::<Vec<_>>(), ..object }.check(NEVER, BYTES_MAX, &mut effort);
        self.work.set(self.work.get() + self.count() as u64 + effort.spent);
        (!matches!(verdict, Verdict::Undecided(_))).then_some(matches!(verdict, Verdict::Linearizable(_)))
    }
}
