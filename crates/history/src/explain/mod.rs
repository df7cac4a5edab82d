//! The explanation of a violation, and the words for operations and states.

mod appends;
mod collections;
mod counter;
mod mutex;
mod register;
mod suggestion;
#[cfg(test)]
mod tests;
mod words;

pub use suggestion::Suggestion;

use crate::{Object, Operation, Specification, Syntax};
use faultline_text::{Text, say};

/// Why an operation cannot be linearized.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    pub says: Text,
    /// The operations that rule out its response, as ascending indices into [`Object::operations`].
    pub conflicting: Vec<usize>,
    /// A failed operation that would explain the response, had it taken effect.
    pub failed: Option<Operation>,
    /// The valid responses, if known: "could only be 5 or 6".
    pub possible: Option<Text>,
}

impl Explanation {
    fn new(says: Text, conflicting: impl IntoIterator<Item = usize>) -> Explanation {
        let mut conflicting: Vec<usize> = conflicting.into_iter().collect();
        conflicting.sort_unstable();
        conflicting.dedup();
        Explanation { says, conflicting, failed: None, possible: None }
    }
}

impl Object<'_> {
    /// Explains the violation at an operation.
    pub fn explain(&self, index: usize) -> Explanation {
        let violating = &self.operations[index];
        let object = Object { operations: self.until(violating.returned), ..*self };
        let case = Case { object, index, violating };
        let specific = match self.specification() {
            Specification::Register | Specification::KeyValue | Specification::Versioned => {
                Some(register::explain(&case))
            }
            Specification::Counter => counter::explain(&case),
            Specification::Set => collections::explain_set(&case),
            Specification::Mutex => mutex::explain(&case),
            Specification::Queue => collections::explain_queue(&case),
        };
        specific.unwrap_or_else(|| {
            let me = case.me();
            let label = self.label(violating).0;
            let says = say!(
                "No linearization is consistent with the response to {me}'s “{label}”.",
                "{me:#}的“{label:#}”与所有可能的线性化顺序都矛盾。"
            );
            Explanation::new(says, [])
        })
    }
}

/// An object's operations up to the response of one that cannot be linearized.
struct Case<'a> {
    object: Object<'a>,
    index: usize,
    violating: &'a Operation,
}

impl<'a> Case<'a> {
    /// The other operations, each with its index.
    fn others(&self) -> impl DoubleEndedIterator<Item = (usize, &'a Operation)> + Clone {
        self.object.operations.iter().enumerate().filter(|(index, _)| *index != self.index)
    }

    /// Those that responded before the violating one was invoked.
    fn earlier(&self) -> impl DoubleEndedIterator<Item = (usize, &'a Operation)> + Clone {
        self.others().filter(|(_, other)| other.returned < self.violating.called)
    }

    /// The failed updates that were invoked before the violating response, latest first.
    fn failed(&self) -> impl Iterator<Item = &'a Operation> {
        self.object.failed().iter().rev().filter(|failed| failed.called < self.violating.returned)
    }

    fn client(&self, operation: &Operation) -> Text {
        let name = self.object.history.client(operation.process);
        Text { en: name.clone().into(), zh: name.into() }
    }

    fn me(&self) -> Text {
        self.client(self.violating)
    }

    /// Blames an operation that is recorded as failed. `observation` is a clause: "p1 read 7".
    fn blame(&self, observation: Text, failed: &Operation) -> Explanation {
        let who = self.client(failed);
        let label = self.object.label(failed).0;
        let line = self.object.history.line_number(failed.response);
        let is_jepsen = matches!(self.object.history.format.syntax, Syntax::Edn | Syntax::Text | Syntax::Log);
        let (fail, info) = if is_jepsen { (":fail", ":info") } else { ("“fail”", "“timeout”") };
        let says = say!(
            "{observation}, which {who}'s “{label}” would explain, but line {line} records it as {fail}. If that was a \
             timeout, record it as {info}.",
            "{observation:#}，这可以由{who:#}的“{label:#}”解释，但第 {line} 行把它记为 {fail}。如果那是超时，应记为 {info}。"
        );
        Explanation { failed: Some(*failed), ..Explanation::new(says, []) }
    }
}
