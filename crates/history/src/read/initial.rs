//! The last stage of reading: the meaning of nil, the initial value, and the order of the operations.

use crate::{Action, History, Nil, Operation, Reading, Value};

impl History {
    /// Counts the reads of nil and applies their meaning. An empty list is nil too.
    pub(super) fn resolve_nil(&mut self) {
        let is_nil_read =
            |it: &Operation| it.action == Action::Read(Value::NIL) && it.is_completed() && it.version == Value::NIL;
        self.nil_reads = self.operations.iter().filter(|operation| is_nil_read(operation)).count();
        if self.reading.nil == Nil::Unknown {
            self.operations.retain(|operation| !is_nil_read(operation));
        }
        let Some(empty) = self.values.find("[]").filter(|_| self.appends_to_lists) else { return };
        let nil = |value: Value| if value == empty { Value::NIL } else { value };
        for operation in &mut self.operations {
            operation.action = match operation.action {
                Action::Read(value) => Action::Read(nil(value)),
                Action::Write(value) => Action::Write(nil(value)),
                Action::CompareAndSet { expected, new } => {
                    Action::CompareAndSet { expected: nil(expected), new: nil(new) }
                }
                Action::FailedCompareAndSet { expected, new } => {
                    Action::FailedCompareAndSet { expected: nil(expected), new }
                }
                other => other,
            };
        }
    }

    /// Unless the initial value is given, it is nil, or `""` in a store that returns that for a missing key.
    pub(super) fn set_initial(&mut self, given: Option<Option<String>>) {
        let starts_empty = || {
            let empty = self.values.find("").filter(|_| self.reading.specification.is_plain_register())?;
            let is_found = |value| self.operations.iter().any(|operation| operation.found() == Some(value));
            let is_written = self.operations.iter().chain(&self.failed).any(|it| it.action.written() == Some(empty));
            (is_found(empty) && !is_written && !is_found(Value::NIL) && !self.is_excerpt).then(String::new)
        };
        let is_inferred = given.as_ref().and_then(Option::as_deref) == Some(Reading::INFER);
        let is_missing_empty = is_inferred && starts_empty().is_some();
        let initial = given.unwrap_or_else(starts_empty).filter(|initial| !self.appends_to_lists || initial != "[]");
        self.initial = self.values.intern(initial.as_deref().filter(|_| !is_inferred));
        self.reading.initial = initial;
        // Such a store also returns it for a deleted key.
        if (is_missing_empty || self.text(self.initial) == Some("")) && self.nil_reads == 0 {
            let empty = self.values.intern(Some(""));
            let deletes = self.operations.iter_mut().filter(|operation| operation.action == Action::Delete);
            deletes.for_each(|operation| operation.action = Action::Write(empty));
        }
    }

    pub(super) fn group(&mut self) {
        let [mut operations, mut failed] = [&mut self.operations, &mut self.failed].map(std::mem::take);
        for list in [&mut operations, &mut failed] {
            list.sort_unstable_by_key(|operation| {
                (self.object_of(operation), operation.called, operation.response.start)
            });
        }
        self.operations = operations;
        self.failed = failed;
    }
}
