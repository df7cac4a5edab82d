//! The hint that a violation may only be a wrong assumption about the initial value.
//!
//! A hint must not hide a bug. So there is none for a value that a write could have leaked, and none to ignore reads of
//! nil, which is what a lost write looks like.

use crate::{Action, History, Limits, Nil, Object, Operation, Options, Reading, Report, Value};
use faultline_check::IdMap;

/// Another initial value, which explains the first violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    pub reading: Reading,
    /// The line of the violation that remains, if any.
    pub violated_line: Option<usize>,
}

impl History {
    pub fn suggestion(&self, report: &Report, limits: &Limits) -> Option<Suggestion> {
        let (key, index) = report.violation()?;
        let violating = &key.object.operations[index];
        let is_open =
            self.reading.specification.is_plain_register() && self.initial == Value::NIL && !self.has_unknown_start();
        let value = violating.found().filter(|value| is_open && *value != Value::NIL)?;
        let is_source =
            |other: &Operation| other.action.written() == Some(value) || other.action == Action::Append(value);
        let has_failed_source = key.object.failed().iter().any(|it| is_source(it) && it.called < violating.returned);
        let is_usual = matches!(self.text(value), Some("0" | ""));
        let is_overwritten = |other: &Operation| other.returned < violating.called && other.action.written().is_some();
        if has_failed_source
            || !is_usual && self.operations.iter().chain(&self.failed).any(is_source)
            || key.object.operations.iter().any(is_overwritten)
            || !is_usual && key.object.until(violating.returned).iter().any(|it| matches!(it.action, Action::Append(_)))
        {
            return None;
        }
        if self.has_leftover_values(limits) {
            let reading = Reading { initial: Some(Reading::INFER.to_owned()), ..self.reading.clone() };
            return Some(Suggestion { reading, violated_line: None });
        }

        let other = self.check_from(&|_| value, limits, &|_| {});
        let remaining = other.keys.first()?.violating();
        // A read of nil that was fine before refutes the new assumption.
        let helps = |it: &Operation| {
            it.returned > violating.returned && !self.operations.iter().any(|it| it.found() == Some(Value::NIL))
        };
        other.is_linearizable().filter(|_| remaining.is_none_or(helps)).map(|_| Suggestion {
            reading: Reading { initial: self.text(value).map(str::to_owned), ..self.reading.clone() },
            violated_line: remaining.map(|operation| self.line_number(operation.response)),
        })
    }

    /// Whether keys have different values that nobody wrote, and the history is linearizable if they started with them.
    fn has_leftover_values(&self, limits: &Limits) -> bool {
        let all = || self.operations.iter().chain(&self.failed);
        if all().any(|operation| matches!(operation.action, Action::Append(_))) {
            return false;
        }

        let written: IdMap<Value, ()> = all().filter_map(|it| Some((it.action.written()?, ()))).collect();
        let leftover = |object: &Object| {
            let mut found = object.operations.iter().filter_map(Operation::found);
            found.find(|value| !written.contains_key(value)).unwrap_or(Value::NIL)
        };
        let mut leftovers = self.objects().map(|object| leftover(&object)).filter(|value| *value != Value::NIL);
        let first = leftovers.next();
        leftovers.any(|value| Some(value) != first)
            && self.check_from(&leftover, limits, &|_| {}).is_linearizable() == Some(true)
    }

    /// Whether the first violation is a read of nil, the next read has the value again, and the history is linearizable
    /// without its reads of nil.
    pub fn has_transient_nil(&self, report: &Report, limits: &Limits) -> bool {
        let Some((key, index)) = report.violation() else { return false };
        let violating = &key.object.operations[index];
        let next = key.object.operations.iter().find(|other| other.called > violating.returned && other.is_completed());
        let reappears = next.is_some_and(|next| next.action.is_read() && next.found() != Some(Value::NIL));
        let options = Options { nil: Nil::Unknown, ..self.reading.clone().into() };
        let is_linearizable = |other: History| other.check(limits, &|_| {}).is_linearizable() == Some(true);
        violating.action == Action::Read(Value::NIL)
            && reappears
            && History::read(self.text.clone(), &options).is_ok_and(is_linearizable)
    }
}
