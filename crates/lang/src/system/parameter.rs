//! Parameters, declared with `param(…)`.

use crate::error::Location;
use crate::runtime::arguments::Arguments;
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::value::{Kind, Value};
use std::ops::RangeInclusive;

const NUMBER_MAX: i64 = 1_000_000;
const CHOICES_MAX: usize = 16;

#[derive(Clone, Debug)]
pub struct Parameter {
    pub name: String,
    /// The comment on its line.
    pub help: String,
    pub at: Location,
    pub kind: ParameterKind,
}

/// A parameter's type with its default.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParameterKind {
    Switch(bool),
    Number(u32, RangeInclusive<u32>),
    /// In microseconds.
    Duration(u64),
    /// The first is the default.
    Choice(Vec<String>),
}

/// A parameter's value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Argument {
    Switch(bool),
    Number(u32),
    Duration(u64),
    Choice(String),
}

pub fn kind(heap: &Heap, arguments: &Arguments) -> Outcome<ParameterKind> {
    let number = |default: i64, least: i64, most: i64| {
        let is_valid = 0 <= least && (least..=most).contains(&default) && most <= NUMBER_MAX;
        is_valid.then_some(ParameterKind::Number(default as u32, least as u32..=most as u32))
    };
    let is_word = |word: &String| {
        (1..=24).contains(&word.len()) && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
    };

    let kind = match arguments.positional[..] {
        _ if !arguments.keywords.is_empty() => None,
        [Value::Bool(default)] => Some(ParameterKind::Switch(default)),
        [Value::Int(default)] => number(default, 0, default.saturating_mul(10).clamp(10, NUMBER_MAX)),
        [Value::Int(default), range] => match heap.items(range) {
            Some((Kind::Range, [Value::Int(start), Value::Int(stop), Value::Int(1)])) => {
                number(default, *start, stop.saturating_sub(1))
            }
            _ => None,
        },
        [duration @ Value::Duration(_)] => Some(ParameterKind::Duration(heap.delay(duration)?)),
        [_, _, ..] if arguments.positional.len() <= CHOICES_MAX => {
            let words = arguments.positional.iter().map(|word| heap.owned(*word).ok().filter(is_word));
            words.collect::<Option<_>>().map(ParameterKind::Choice)
        }
        _ => None,
    };

    match kind {
        Some(kind) => Ok(kind),
        None => fatal!(
            "Write param(False), param(seconds(10)), param(3, range(1, 6)) within 0 to 1,000,000, or param(\"a\", \"b\") with short ASCII words.",
            "请写成 param(False)、param(seconds(10))、param(3, range(1, 6))（0 到 1,000,000 之间）或 param(\"a\", \"b\")（简短的英文单词）。"
        ),
    }
}

impl ParameterKind {
    pub(super) fn value(&self, heap: &mut Heap, argument: Option<&Argument>) -> Outcome<Value> {
        Ok(match (argument, self) {
            (Some(Argument::Switch(flag)), _) | (None, ParameterKind::Switch(flag)) => Value::Bool(*flag),
            (Some(Argument::Number(number)), _) | (None, ParameterKind::Number(number, _)) => {
                Value::Int((*number).into())
            }
            (Some(Argument::Duration(micros)), _) | (None, ParameterKind::Duration(micros)) => {
                Value::Duration(*micros as i64)
            }
            (Some(Argument::Choice(word)), _) => heap.string(word)?,
            (None, ParameterKind::Choice(words)) => heap.string(&words[0])?,
        })
    }
}
