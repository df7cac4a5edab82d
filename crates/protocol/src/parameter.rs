//! Parameter schemas and values. The UI builds its form from them, and links are validated against them.

pub use faultline_derive::Choices;
use faultline_sim::sorted::{SortedMap, map_of};
use faultline_sim::time::Span;
use faultline_text::Text;
use faultline_text::say;
use std::fmt;
use std::ops::RangeInclusive;

pub use faultline_specs::program::Choice;

/// The schema of one parameter.
pub struct Parameter {
    /// Kebab case; used in links.
    pub key: &'static str,
    pub name: Text,
    pub help: Text,
    pub kind: ParameterKind,
    /// Where the default comes from: a product's setting, a paper.
    pub source: Text,
}

/// A parameter's type, range and default.
#[derive(Clone, Copy)]
pub enum ParameterKind {
    Number {
        minimum: u32,
        maximum: u32,
        default: u32,
    },
    Time {
        minimum: Span,
        maximum: Span,
        default: Span,
    },
    /// One of several choices; the first is the default. Deliberate mistakes are choices too.
    Choice(&'static [Choice]),
}

/// An enum whose variants are a parameter's choices. It is usually derived.
pub trait Choices: Copy + 'static {
    const ALL: &'static [Choice];
    fn of(key: &str) -> Self;
}

/// A parameter's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    Number(u32),
    Time(Span),
    Choice(&'static str),
}

impl fmt::Display for Value {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Number(number) => number.fmt(formatter),
            Value::Time(span) => span.fmt(formatter),
            Value::Choice(word) => formatter.write_str(word),
        }
    }
}

/// A parse error that describes the valid values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadValue(pub Text);

impl fmt::Display for BadValue {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0.en)
    }
}

impl std::error::Error for BadValue {}

impl Parameter {
    /// The choices that are deliberate mistakes.
    pub fn mistakes(&self) -> impl Iterator<Item = &'static Choice> + use<> {
        let choices: &'static [Choice] = match &self.kind {
            ParameterKind::Choice(choices) => choices,
            _ => &[],
        };
        choices.iter().filter(|choice| choice.breaks.is_some())
    }

    /// A value's display text. A choice is shown by its name.
    pub fn named(&self, value: Value) -> Text {
        let choice = match (&self.kind, value) {
            (ParameterKind::Choice(choices), Value::Choice(key)) => choices.iter().find(|choice| choice.key == key),
            _ => None,
        };
        choice.map_or_else(|| say!("{value}", "{value}"), |choice| choice.name.clone())
    }

    /// Its name with a value: "Fencing token: on".
    pub fn with_value(&self, value: Value) -> Text {
        let name = &self.name;
        let value = self.named(value);
        say!("{name}: {value}", "{}：{}", name.zh, value.zh)
    }

    pub fn default(&self) -> Value {
        match &self.kind {
            ParameterKind::Number { default, .. } => Value::Number(*default),
            ParameterKind::Time { default, .. } => Value::Time(*default),
            ParameterKind::Choice(choices) => Value::Choice(choices[0].key),
        }
    }

    /// Parses a value in link syntax.
    pub fn parse(&self, text: &str) -> Result<Value, BadValue> {
        let value = match self.kind {
            ParameterKind::Number { minimum, maximum, .. } => {
                text.parse().ok().filter(|number| (minimum..=maximum).contains(number)).map(Value::Number)
            }
            ParameterKind::Time { minimum, maximum, .. } => {
                text.parse().ok().filter(|span| (minimum..=maximum).contains(span)).map(Value::Time)
            }
            ParameterKind::Choice(choices) => {
                choices.iter().find(|choice| choice.key == text).map(|choice| Value::Choice(choice.key))
            }
        };
        value.ok_or_else(|| BadValue(self.kind.rule(self.key)))
    }
}

impl ParameterKind {
    /// Says which values a key can have.
    fn rule(self, key: &str) -> Text {
        match self {
            ParameterKind::Number { minimum, maximum, .. } => say!(
                "{key} must be an integer from {minimum} to {maximum}",
                "{key} 必须是 {minimum} 到 {maximum} 的整数"
            ),
            ParameterKind::Time { minimum, maximum, .. } => say!(
                "{key} must be a duration from {minimum} to {maximum}, such as 250us, 12ms or 1.5s",
                "{key} 必须是 {minimum} 到 {maximum} 的时长，例如 250us、12ms、1.5s"
            ),
            ParameterKind::Choice(choices) => {
                let words = choices.iter().map(|choice| choice.key).collect::<Vec<_>>().join(", ");
                say!("{key} must be one of: {words}", "{key} 只能取：{words}")
            }
        }
    }
}

/// The narrower range that a parameter has in a sandbox.
pub struct SandboxRange {
    pub key: &'static str,
    pub values: RangeInclusive<Value>,
}

impl SandboxRange {
    pub const fn numbers(key: &'static str, range: RangeInclusive<u32>) -> SandboxRange {
        SandboxRange { key, values: Value::Number(*range.start())..=Value::Number(*range.end()) }
    }

    pub const fn times(key: &'static str, range: RangeInclusive<Span>) -> SandboxRange {
        SandboxRange { key, values: Value::Time(*range.start())..=Value::Time(*range.end()) }
    }

    /// Says which values it has.
    pub fn rule(&self) -> Text {
        let key = self.key;
        let minimum = self.values.start();
        let maximum = self.values.end();
        say!(
            "In a sandbox, {key} must be from {minimum} to {maximum}",
            "沙盒中 {key} 的取值范围是 {minimum} 到 {maximum}"
        )
    }

    /// The rule of the first of these ranges that a sandbox's values break.
    pub(crate) fn conflict(ranges: &[SandboxRange], values: &Values) -> Option<Text> {
        let is_broken =
            |range: &&SandboxRange| values.get(range.key).is_some_and(|value| !range.values.contains(&value));
        ranges.iter().filter(|_| values.is_sandbox()).find(is_broken).map(SandboxRange::rule)
    }
}

/// The values of all of a protocol's parameters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Values {
    by_key: SortedMap<&'static str, Value>,
    is_sandbox: bool,
}

impl Values {
    pub fn defaults(parameters: &'static [Parameter]) -> Values {
        let by_key = map_of(parameters.iter().map(|parameter| (parameter.key, parameter.default())));
        Values { by_key, is_sandbox: false }
    }

    /// The same values for a [sandbox](crate::sandbox), whose operations replace the protocol's workload. This is not a
    /// parameter, because searches vary those, and would report a run without requests as a fix.
    #[must_use]
    pub fn in_sandbox(self) -> Values {
        Values { is_sandbox: true, ..self }
    }

    pub fn is_sandbox(&self) -> bool {
        self.is_sandbox
    }

    pub fn set(&mut self, key: &'static str, value: Value) {
        self.by_key.insert(key, value);
    }

    pub fn get(&self, key: &str) -> Option<Value> {
        self.by_key.get(key).copied()
    }

    /// The value of a number parameter.
    ///
    /// # Panics
    /// If the protocol declares no such parameter.
    pub fn number(&self, key: &str) -> u32 {
        match self.get(key) {
            Some(Value::Number(number)) => number,
            other => panic!("parameter {key} is not a declared number: {other:?}"),
        }
    }

    /// The value of a time parameter. Panics like [`Values::number`].
    pub fn time(&self, key: &str) -> Span {
        match self.get(key) {
            Some(Value::Time(span)) => span,
            other => panic!("parameter {key} is not a declared time: {other:?}"),
        }
    }

    /// The key of a choice parameter's value. Panics like [`Values::number`].
    pub fn choice(&self, key: &str) -> &'static str {
        match self.get(key) {
            Some(Value::Choice(word)) => word,
            other => panic!("parameter {key} is not a declared choice: {other:?}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bad_value_is_a_standard_error_in_english() {
        let error: Box<dyn std::error::Error + Send + Sync> = BadValue(Text::new("too large", "过大")).into();
        assert_eq!(error.to_string(), "too large");
        assert_eq!(format!("{error:#}"), "too large");
    }
}
