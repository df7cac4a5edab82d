//! A parsed history, and the independent objects in it.

use crate::values::Values;
use crate::{Action, Format, Operation, Reading, Set, Span, Specification, Value};
use faultline_check::IdMap;
use faultline_check::linearizable::short;
use faultline_text::{Text, say};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::sync::OnceLock;

/// A history, with the text that it was read from.
pub struct History {
    pub format: Format,
    /// The options in effect, given or detected.
    pub reading: Reading,
    /// The nemesis's faults, in the order in which they began.
    pub faults: Vec<Fault>,
    /// How its fields and words were read, as the entries of a [`Mapping`](crate::Mapping). Standard ones are left out.
    pub read_as: Vec<String>,
    /// The number of records about clients' operations, including failed ones.
    pub records: usize,
    /// The number of reads that returned nil.
    pub nil_reads: usize,
    /// The number of lines before and after the operations that are something else, such as a title.
    pub skipped_lines: usize,
    /// Whether it starts in the middle of an operation.
    pub is_excerpt: bool,
    pub(crate) warnings: Vec<Text>,
    pub(crate) text: String,
    pub(crate) values: Values,
    pub(crate) initial: Value,
    /// Each key's possible initial values, if they are inferred.
    pub(crate) starts: IdMap<Value, Vec<Value>>,
    /// Grouped by object, and in invocation order within each.
    pub(crate) operations: Vec<Operation>,
    /// The updates that did not take effect.
    pub(crate) failed: Vec<Operation>,
    /// Whether appends extend a list instead of a string.
    pub(crate) appends_to_lists: bool,
    /// Whether this is a set that is never read as a whole, so that its elements are independent.
    pub(crate) is_per_element: bool,
    pub(crate) line_starts: OnceLock<Vec<u32>>,
}

/// A period in which the nemesis disturbed the system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    pub name: String,
    /// The last step before it began.
    pub from: u32,
    /// The last step before it ended; none if it never did.
    pub to: Option<u32>,
}

/// A line, counted from 1, without its log prefix.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    pub number: usize,
    pub text: String,
}

/// The operations on one key. Linearizability is local, so each object is checked on its own.
#[derive(Clone, Copy)]
pub struct Object<'a> {
    pub history: &'a History,
    /// In invocation order; never empty.
    pub operations: &'a [Operation],
    pub initial: Value,
}

impl History {
    /// All operations except failed ones, grouped by object.
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }

    pub fn objects(&self) -> impl Iterator<Item = Object<'_>> {
        let objects = self.operations.chunk_by(|one, other| self.object_of(one) == self.object_of(other));
        objects.map(|operations| Object { history: self, operations, initial: self.initial })
    }

    /// Whether any response reveals something. Otherwise a history is trivially linearizable.
    pub fn observes(&self) -> bool {
        self.operations.iter().any(Operation::observes)
    }

    /// Sentences on what the verdict assumes, and on signs of a bug that it does not take into account.
    pub fn warnings(&self) -> &[Text] {
        &self.warnings
    }

    /// A value's text; none for nil.
    pub fn text(&self, value: Value) -> Option<&str> {
        self.values.text(value)
    }

    /// The source of an invocation or a response, with whitespace collapsed.
    pub fn line(&self, span: Span) -> Line {
        let words: Vec<_> = self.text[span.start as usize..span.end as usize].split_whitespace().collect();
        Line { number: self.line_number(span), text: words.join(" ") }
    }

    pub fn line_number(&self, span: Span) -> usize {
        let starts = self.line_starts.get_or_init(|| self.text.match_indices('\n').map(|(at, _)| at as u32).collect());
        1 + starts.partition_point(|newline| *newline < span.start)
    }

    /// A process's name for readers: `p3` for process 3.
    pub fn client(&self, process: Value) -> String {
        let name = short(self.text(process));
        if name.bytes().all(|byte| byte.is_ascii_digit()) { format!("p{name}") } else { name }
    }

    /// The data type, with what was detected about it.
    pub fn data_type(&self) -> Text {
        let has_token =
            |operation: &Operation| matches!(operation.action, Action::Acquire { token } if token != Value::NIL);
        let name = match self.reading.specification {
            Specification::Mutex if self.operations.iter().any(has_token) => {
                Text::new("mutex with fencing tokens", "带 fencing token 的互斥锁")
            }
            specification => specification.name(),
        };
        let keys = self.operations.chunk_by(|one, other| one.key == other.key).count();
        let details = [
            (keys > 1).then(|| say!("{keys} keys", "{keys} 个 key")),
            self.appends_to_lists.then_some(Text::new("appends to lists", "追加到列表")),
            (self.initial != Value::NIL)
                .then(|| self.short(self.initial))
                .map(|it| say!("initially {it}", "初始值为 {it}")),
            self.has_unknown_start().then_some(if self.is_excerpt {
                Text::new("an excerpt, so the initial value is inferred", "这是片段，初始值由读到的值推断")
            } else {
                Text::new("initial values inferred", "初始值由读到的值推断")
            }),
        ];
        details.into_iter().flatten().fold(name, |all, detail| say!("{all}, {detail}", "{all:#}，{detail:#}"))
    }

    pub(crate) fn has_unknown_start(&self) -> bool {
        self.reading.infers_initial() || self.is_excerpt && self.initial == Value::NIL
    }

    /// The key, and the element if those are independent.
    pub(crate) fn object_of(&self, operation: &Operation) -> (Value, Value) {
        match operation.action {
            Action::Add(element)
            | Action::AddNew(element)
            | Action::Remove(element)
            | Action::RemovePresent(element)
            | Action::Contains(element, _)
                if self.is_per_element =>
            {
                (operation.key, element)
            }
            _ => (operation.key, Value::NIL),
        }
    }

    /// A value for display, elided if it is long.
    pub(crate) fn short(&self, value: Value) -> String {
        short(self.text(value))
    }

    /// The reader has checked that counters and tokens are integers. Nil is 0.
    pub(crate) fn integer(&self, value: Value) -> i64 {
        self.text(value).and_then(|text| text.parse().ok()).unwrap_or(0)
    }

    pub(crate) fn members(&self, set: Set) -> &[Value] {
        self.values.members(set)
    }

    /// A value as a text that appending a [`History::suffix`] extends: the list `[1 2]` is ` 1 2`.
    pub(crate) fn content(&self, value: Value) -> Cow<'_, str> {
        let text = self.text(value).unwrap_or_default();
        match text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            Some(elements) if self.appends_to_lists => format!(" {elements}").into(),
            _ => text.into(),
        }
    }

    pub(crate) fn suffix(&self, appended: Value) -> Cow<'_, str> {
        match self.text(appended) {
            element if self.appends_to_lists => format!(" {}", element.unwrap_or("nil")).into(),
            text => text.unwrap_or_default().into(),
        }
    }
}

impl<'a> Object<'a> {
    /// The key; empty in a history without keys.
    pub fn name(&self) -> String {
        let (key, element) = self.history.object_of(&self.operations[0]);
        [key, element].into_iter().filter_map(|value| self.history.text(value)).collect::<Vec<_>>().join("/")
    }

    pub(crate) fn specification(&self) -> Specification {
        self.history.reading.specification
    }

    pub(crate) fn has(&self, is: impl Fn(Action) -> bool) -> bool {
        self.operations.iter().any(|operation| is(operation.action))
    }

    /// The operations invoked up to a step.
    pub(crate) fn until(&self, step: u32) -> &'a [Operation] {
        &self.operations[..self.operations.partition_point(|operation| operation.called <= step)]
    }

    /// The failed updates of this object.
    pub(crate) fn failed(&self) -> &'a [Operation] {
        let history = self.history;
        let object = self.history.object_of(&self.operations[0]);
        let start = history.failed.partition_point(|operation| history.object_of(operation) < object);
        let end = history.failed.partition_point(|operation| history.object_of(operation) <= object);
        &history.failed[start..end]
    }
}
