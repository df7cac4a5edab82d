//! A record of any format: a map, a line or a table row, with its fields under their standard names.

use super::edn::Edn;
use crate::Span;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Process,
    /// Whether it is an invocation, or how its operation ended.
    Type,
    /// The same in a second field, as in `"event": "return", "status": "timeout"`.
    Outcome,
    Function,
    Key,
    Value,
    /// The key and the values as one list.
    Arguments,
    /// What the response returned, if the record keeps it apart from the argument.
    Result,
    /// The expected value of a compare-and-set, if it is not part of the value.
    Expected,
    Token,
    Error,
    /// Whether a conditional operation took effect.
    Applied,
    /// Whether the key existed.
    Found,
    /// Whether it timed out.
    Indeterminate,
    Start,
    End,
    /// Of an event.
    Time,
}

const FIELDS: usize = Field::Time as usize + 1;

impl Field {
    /// Those that a mapping can name, each by its word.
    pub const WORDS: [(&str, Field); 15] = [
        ("client", Field::Process),
        ("op", Field::Function),
        ("key", Field::Key),
        ("value", Field::Value),
        ("args", Field::Arguments),
        ("expected", Field::Expected),
        ("result", Field::Result),
        ("token", Field::Token),
        ("status", Field::Type),
        ("error", Field::Error),
        ("applied", Field::Applied),
        ("found", Field::Found),
        ("timeout", Field::Indeterminate),
        ("start", Field::Start),
        ("end", Field::End),
    ];

    pub fn word(self) -> &'static str {
        let field = if self == Field::Outcome { Field::Type } else { self };
        Field::WORDS.iter().find(|(_, other)| *other == field).map_or("time", |(word, _)| word)
    }
}

pub struct Record<'a> {
    pub span: Span,
    /// Whether it has Jepsen's `f` and `type`, which define its meaning whatever else it has.
    pub is_jepsen: bool,
    /// Whether its Jepsen error says that the key does not exist.
    pub misses_key: bool,
    /// Whether a result that it lacks stands for nil, as an empty cell does.
    pub omits_nil: bool,
    /// The same for the expected value of a compare-and-set.
    pub omits_expected: bool,
    fields: [Option<Edn<'a>>; FIELDS],
}

impl<'a> Record<'a> {
    pub fn new(span: Span) -> Record<'a> {
        Record {
            span,
            is_jepsen: false,
            misses_key: false,
            omits_nil: false,
            omits_expected: false,
            fields: Default::default(),
        }
    }

    pub fn get(&self, field: Field) -> Option<&Edn<'a>> {
        self.fields[field as usize].as_ref()
    }

    pub fn has(&self, field: Field) -> bool {
        self.get(field).is_some()
    }

    pub fn take(&mut self, field: Field) -> Option<Edn<'a>> {
        self.fields[field as usize].take()
    }

    pub fn set(&mut self, field: Field, value: Edn<'a>) {
        self.fields[field as usize] = Some(value);
    }
}
