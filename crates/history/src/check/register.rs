//! A register for the search. Values that no response can tell apart are one state.

use super::object::Model;
use crate::{Action, History, Object, Operation, Specification, Value};
use faultline_check::IdMap;
use faultline_check::linearizable::search;
use std::borrow::Cow;

/// A register's value, as far as it matters.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Content {
    /// No operation expects it, or anything that appends could make of it.
    Unobserved,
    Exactly(Value),
    /// The first `length` bytes of `Register::observed[first]`, which is the first entry that starts with them.
    Prefix {
        first: u32,
        length: u32,
    },
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Step {
    expected: Option<Content>,
    unexpected: Option<Content>,
    effect: Effect,
    /// The version afterwards, if the response has it.
    version: Option<u32>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Effect {
    None,
    Write(Content),
    Append(Value),
}

pub(super) struct Register<'a> {
    history: &'a History,
    initial: Value,
    is_versioned: bool,
    /// Whether a compare-and-set has failed, which any write may explain.
    has_failed_comparison: bool,
    /// The values that a read or a compare-and-set expects, each with whether an indeterminate compare-and-set does.
    expected: IdMap<Value, bool>,
    /// The contents of these values, sorted; none without appends.
    observed: Option<Vec<Cow<'a, str>>>,
}

pub(super) fn model<'a>(object: &Object<'a>) -> Model<Register<'a>> {
    let history = object.history;
    let mut expected = IdMap::<Value, bool>::default();
    for operation in object.operations.iter().filter(|it| it.is_completed() || !it.action.is_read()) {
        if let Some(value) = operation.action.expected().or(operation.action.unexpected()) {
            *expected.entry(value).or_default() |= !operation.is_completed();
        }
    }
    let observed = object.has(|action| matches!(action, Action::Append(_))).then(|| {
        let mut contents: Vec<_> = expected.keys().map(|value| history.content(*value)).collect();
        contents.sort_unstable();
        contents
    });
    let is_versioned = object.specification() == Specification::Versioned;
    let has_failed_comparison = object.has(|action| action.unexpected().is_some());
    Model::new(
        object,
        Register { history, initial: object.initial, is_versioned, has_failed_comparison, expected, observed },
        Register::step_of,
    )
}

impl Register<'_> {
    fn step_of(&self, operation: &Operation) -> Option<Step> {
        let effect = match (operation.action, operation.action.written()) {
            (Action::Append(value), _) => Effect::Append(value),
            (_, written) => written.map_or(Effect::None, |value| Effect::Write(self.content(value))),
        };
        let version = self.history.text(operation.version).map(|text| text.parse().unwrap_or(u32::MAX));
        let is_needed = operation.is_completed()
            || self.is_versioned
            || self.has_failed_comparison
            || effect != Effect::Write(Content::Unobserved);
        is_needed.then(|| Step {
            expected: operation.action.expected().map(|value| self.content(value)),
            unexpected: operation.action.unexpected().map(|value| self.content(value)),
            effect,
            version,
        })
    }

    fn content(&self, value: Value) -> Content {
        match &self.observed {
            Some(observed) if value != Value::NIL => prefix(observed, 0, "", &self.history.content(value)),
            // Appending to nil starts a value.
            Some(_) => Content::Exactly(value),
            None if self.expected.contains_key(&value) => Content::Exactly(value),
            None => Content::Unobserved,
        }
    }

    fn appended(&self, content: Content, value: Value) -> Content {
        let observed = self.observed.as_deref().unwrap_or_default();
        let suffix = self.history.suffix(value);
        match content {
            Content::Unobserved => content,
            Content::Exactly(_) => prefix(observed, 0, "", &suffix),
            Content::Prefix { first, length } => {
                prefix(observed, first as usize, &observed[first as usize][..length as usize], &suffix)
            }
        }
    }
}

/// The content `head` + `tail`. No entry before `from` starts with `head`, and none from there on sorts before it.
fn prefix(observed: &[Cow<str>], from: usize, head: &str, tail: &str) -> Content {
    let first =
        from + observed[from..].partition_point(|entry| entry.strip_prefix(head).is_some_and(|rest| rest < tail));
    match observed.get(first).and_then(|entry| entry.strip_prefix(head)) {
        Some(rest) if rest.starts_with(tail) => {
            Content::Prefix { first: first as u32, length: (head.len() + tail.len()) as u32 }
        }
        _ => Content::Unobserved,
    }
}

impl search::Object for Register<'_> {
    /// With the version, which stays 0 in a plain register.
    type State = (Content, u32);
    type Action = Step;

    fn initial(&self) -> Self::State {
        (self.content(self.initial), 0)
    }

    fn step(&self, &(content, version): &Self::State, step: &Step) -> Option<Self::State> {
        let version = version + u32::from(self.is_versioned && step.effect != Effect::None);
        let is_possible = step.expected.is_none_or(|it| it == content) && step.version.is_none_or(|it| it == version);
        (is_possible && step.unexpected != Some(content)).then(|| match step.effect {
            Effect::None => (content, version),
            Effect::Write(written) => (written, version),
            Effect::Append(value) => (self.appended(content, value), version),
        })
    }

    fn is_read(&self, step: &Step) -> bool {
        step.effect == Effect::None
    }

    fn helps(&self, &(before, _): &Self::State, &(after, version): &Self::State, next: &Step) -> bool {
        if self.is_versioned {
            return next.version.is_none_or(|reported| version <= reported);
        }
        if let Some(unexpected) = next.unexpected {
            return before == unexpected;
        }
        let leads_on = match after {
            Content::Unobserved => false,
            Content::Exactly(value) => self.observed.is_some() || self.expected[&value],
            Content::Prefix { .. } => true,
        };
        match next.expected {
            Some(expected) => expected != before && (expected == after || leads_on),
            // An unobserved value can also explain a failed comparison after the append.
            None => (leads_on || self.has_failed_comparison) && matches!(next.effect, Effect::Append(_)),
        }
    }
}
