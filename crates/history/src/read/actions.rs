//! The keys and actions that events stand for, under each data type.

use super::about;
use super::edn::Edn;
use super::event::{Event, Function};
use crate::values::Values;
use crate::{Action, Operation, Specification, Value};
use faultline_text::{Text, say};

const HAS_KEYS: Text = Text::new("has a key: use --spec key-value", "带有 key：请改用 --spec key-value");
const HAS_VERSIONS: Text = Text::new("has a version: use --spec versioned", "带有版本号：请改用 --spec versioned");
const LACKS_VERSION: Text =
    Text::new("has no version: write [key [version value]]", "缺少版本号：请写成 [key [version value]]");
const LACKS_KEY: Text = Text::new("is not a pair: expected [key value]", "应为 [key value]");

/// How to read the values of a history.
#[derive(Clone, Copy)]
pub struct Shape {
    pub specification: Specification,
    /// Whether a value is `[key value]`, as `jepsen.independent` writes it, unless the record has a key of its own.
    has_pairs: bool,
}

impl Shape {
    /// The shapes of a data type, in the order to try them.
    pub fn all(specification: Specification) -> impl Iterator<Item = Shape> {
        let pairs: &[bool] = match specification {
            Specification::Register => &[false],
            Specification::KeyValue | Specification::Versioned => &[true],
            _ => &[true, false],
        };
        pairs.iter().map(move |has_pairs| Shape { specification, has_pairs: *has_pairs })
    }

    /// An error if the data type has no such function.
    pub(crate) fn supports(self, function: Function, name: &str) -> Result<(), Text> {
        use Function::*;
        let (functions, names): (&[Function], _) = match self.specification {
            Specification::Register | Specification::KeyValue => {
                (&[Read, Write, WriteIfAbsent, CompareAndSet, Append, Delete], "read, write, cas, append, delete")
            }
            Specification::Versioned => {
                (&[Read, Write, WriteIfAbsent, CompareAndSet, Append], "read, write, cas, append")
            }
            Specification::Counter => (&[Read, Add, Increment, Decrement], "read, add, incr, decr"),
            Specification::Set => (&[Read, Add, Remove, Delete, Contains], "read, add, remove, contains"),
            Specification::Mutex => (&[Acquire, Release], "acquire, release"),
            Specification::Queue => (&[Enqueue, Dequeue], "enqueue, dequeue"),
        };
        functions.contains(&function).then_some(()).ok_or_else(|| {
            let data_type = self.specification.name();
            let name = name.trim_start_matches(':');
            let chinese = names.replace(", ", "、");
            say!("a {data_type} has no “{name}”, only {names}", "{data_type:#}不支持“{name}”，只支持 {chinese}")
        })
    }

    /// The key, the action and the argument of an invocation.
    pub fn invocation<'e, 'a>(
        self,
        function: Function,
        event: &'e Event<'a>,
        values: &mut Values,
    ) -> Result<(Value, Action, &'e Edn<'a>), Text> {
        let (key, argument) = self.split(function, event)?;
        let mut intern = |value: &Edn| values.intern(value.text().as_deref());
        let action = match (function, self.specification) {
            (Function::Read, Specification::Set) => Action::Members(values.intern_set(Vec::new())),
            (Function::Read, _) => Action::Read(Value::NIL),
            (Function::WriteIfAbsent, _) => Action::CompareAndSet { expected: Value::NIL, new: intern(argument) },
            (Function::Write, _) => Action::Write(intern(argument)),
            (Function::Remove, _) | (Function::Delete, Specification::Set) => Action::Remove(intern(argument)),
            (Function::Delete, _) => Action::Delete,
            (Function::CompareAndSet, _) => {
                let (expected, new) = two(argument)?;
                Action::CompareAndSet { expected: intern(expected), new: intern(new) }
            }
            (Function::Append, _) => Action::Append(intern(argument)),
            (Function::Add, Specification::Set) => Action::Add(intern(argument)),
            (Function::Add | Function::Increment | Function::Decrement, _) => {
                let by = if *argument == Edn::Nil { 1 } else { integer(argument)? };
                let by = if function == Function::Decrement { by.saturating_neg() } else { by };
                Action::Increment { by: values.intern(Some(&by.to_string())), result: Value::NIL }
            }
            (Function::Contains, _) => Action::Contains(intern(argument), false),
            (Function::Acquire, _) if *argument != Edn::Nil && argument.integer().is_none() => {
                let ambiguous = Text::new(
                    "could be a lock's name or its owner: record the name as the key, and the owner as the process",
                    "可能是锁名，也可能是持有者：请把锁名记为 key，把持有者记为 process",
                );
                return Err(about(&argument.shown(), ambiguous));
            }
            (Function::Acquire, _) => Action::Acquire { token: Value::NIL },
            (Function::Release, _) => Action::Release,
            (Function::Enqueue, _) if *argument == Edn::Nil => {
                return Err(Text::new(
                    "nil cannot be enqueued: it stands for an empty queue",
                    "nil 表示队列为空，不能入队",
                ));
            }
            (Function::Enqueue, _) => Action::Enqueue(intern(argument)),
            (Function::Dequeue, _) => Action::Dequeue(Value::NIL),
        };
        Ok((values.intern(key.text().as_deref()), action, argument))
    }

    /// Adds what a successful response reveals to an operation, and returns the response's value. `line` gives the line
    /// number of the invocation.
    pub fn respond<'e, 'a>(
        self,
        operation: &mut Operation,
        (call, answer): (&Event, &'e Event<'a>),
        values: &mut Values,
        line: impl Fn() -> usize,
    ) -> Result<&'e Edn<'a>, Text> {
        let is_blind = matches!(
            operation.action,
            Action::Write(_) | Action::Delete | Action::CompareAndSet { .. } | Action::Append(_)
        );
        if is_blind && self.specification != Specification::Versioned {
            return Ok(&answer.value);
        }
        let mut value = self.returned(operation, (call, answer), values, line)?;
        if self.specification == Specification::Versioned && *value != Edn::Nil {
            let version;
            (version, value) = value.two().ok_or_else(|| about(&answer.value.shown(), LACKS_VERSION))?;
            if version.text().is_some_and(|number| number.parse::<u64>().is_err()) {
                return Err(about(&version.shown(), Text::new("is not a version number", "不是版本号")));
            }
            operation.version = values.intern(version.text().as_deref());
        }
        let mut intern = |value: &Edn| values.intern(value.text().as_deref());
        let mut number =
            |value: &Edn| if *value == Edn::Nil { Ok(Value::NIL) } else { integer(value).map(|_| intern(value)) };
        operation.action = match operation.action {
            Action::Read(_) if self.specification == Specification::Counter => Action::Read(number(value)?),
            Action::Read(_) => Action::Read(intern(value)),
            Action::Increment { by, .. } => {
                // A response usually repeats the argument, which says nothing about the counter.
                let result = answer.result.as_ref().or((call.value != answer.value).then_some(value));
                let result = result.filter(|result| result.integer().is_some()).unwrap_or(&Edn::Nil);
                Action::Increment { by, result: number(result)? }
            }
            Action::Acquire { .. } => {
                let inside = ["token", "fence"].iter().find_map(|name| value.get(name));
                let token = answer.result.as_ref().or(inside).unwrap_or(value);
                Action::Acquire { token: number(Some(token).filter(|it| it.integer().is_some()).unwrap_or(&Edn::Nil))? }
            }
            Action::Contains(element, _) => {
                let result = answer.result.as_ref().unwrap_or(value.two().map_or(value, |(_, result)| result));
                let neither = || about(&result.shown(), Text::new("is neither true nor false", "应为 true 或 false"));
                Action::Contains(
                    element,
                    result.flag().filter(|_| answer.result.is_some()).or(result.boolean()).ok_or_else(neither)?,
                )
            }
            Action::Members(_) => {
                let members = if *value == Edn::Nil { Some(&[][..]) } else { value.members() };
                let members = members
                    .ok_or_else(|| about(&value.shown(), Text::new("is not a set or a list", "不是集合或列表")))?;
                let members = members.iter().map(intern).collect();
                Action::Members(values.intern_set(members))
            }
            Action::Dequeue(_) => Action::Dequeue(intern(value)),
            other => other,
        };
        Ok(value)
    }

    /// Splits an invocation's value into its key, which may be nil, and its argument.
    fn split<'e, 'a>(self, function: Function, event: &'e Event<'a>) -> Result<(&'e Edn<'a>, &'e Edn<'a>), Text> {
        let value = &event.value;
        let omits_key = event.key.is_none() && matches!(value.two(), Some((Edn::Nil, _)));
        match self.specification {
            Specification::Register => match (&event.key, misfit(function, value)) {
                (Some(key), _) => Err(about(&format!("key {}", key.shown()), HAS_KEYS)),
                (None, Some(why)) => Err(about(&value.shown(), why)),
                (None, None) => Ok((&Edn::Nil, value)),
            },
            Specification::KeyValue if omits_key => Err(about(&value.shown(), HAS_VERSIONS)),
            Specification::KeyValue => match keyed(function, event)? {
                (_, argument) if has_version(function, argument) => Err(about(&value.shown(), HAS_VERSIONS)),
                parts => Ok(parts),
            },
            Specification::Versioned => {
                // Jepsen's per-key files omit the key: `[nil 1]`.
                let (key, argument) = if omits_key { (&Edn::Nil, value) } else { keyed(function, event)? };
                let is_bare_read = function == Function::Read && *argument == Edn::Nil;
                let argument = argument.two().map(|(_, argument)| argument).or(is_bare_read.then_some(argument));
                Ok((key, argument.ok_or_else(|| about(&value.shown(), LACKS_VERSION))?))
            }
            _ => match &event.key {
                None if self.has_pairs => value.two().ok_or_else(|| about(&value.shown(), LACKS_KEY)),
                key => Ok((key.as_ref().unwrap_or(&Edn::Nil), value)),
            },
        }
    }

    /// A response's value, without its key.
    fn returned<'e, 'a>(
        self,
        operation: &Operation,
        (call, answer): (&Event, &'e Event<'a>),
        values: &Values,
        line: impl Fn() -> usize,
    ) -> Result<&'e Edn<'a>, Text> {
        let Some(asked) = values.text(operation.key).filter(|_| call.key.is_none()) else {
            // Some tests also put a read's result in its invocation.
            if self.specification == Specification::Register && call.value != Edn::Nil && call.value != answer.value {
                let line = line();
                let key = call.value.shown();
                return Err(say!(
                    "line {line} reads key “{key}”: use --spec key-value",
                    "第 {line} 行读的是 key“{key}”：请改用 --spec key-value"
                ));
            }
            return Ok(&answer.value);
        };
        match answer.value.two() {
            Some((key, value)) if key.shown() == asked => Ok(value),
            Some((key, _)) if call.value.two().is_some() => {
                let key = key.shown();
                let line = line();
                Err(say!(
                    "the response is for key “{key}”, but line {line} requested “{asked}”",
                    "第 {line} 行读的 key 是“{asked}”，响应中的 key 却是“{key}”"
                ))
            }
            _ => Ok(&answer.value),
        }
    }
}

/// Splits an invocation that must have a key.
fn keyed<'e, 'a>(function: Function, event: &'e Event<'a>) -> Result<(&'e Edn<'a>, &'e Edn<'a>), Text> {
    let (key, argument) = match (&event.key, event.value.two()) {
        (Some(key), _) => (key, &event.value),
        (None, Some(pair)) => pair,
        (None, None) if matches!(function, Function::Read | Function::Delete) => (&event.value, &Edn::Nil),
        (None, None) => return Err(about(&event.value.shown(), LACKS_KEY)),
    };
    match key {
        Edn::Nil => Err(Text::new(
            "the key is missing: write [key value], or use --spec register",
            "缺少 key：请写成 [key value]，或改用 --spec register",
        )),
        key => Ok((key, argument)),
    }
}

/// Whether an argument is `[nil value]`, where the response has the version.
fn has_version(function: Function, argument: &Edn) -> bool {
    matches!(argument.two(), Some((Edn::Nil, new)) if function != Function::CompareAndSet || new.two().is_some())
}

/// Why an invocation's value cannot be a plain register's.
fn misfit(function: Function, value: &Edn) -> Option<Text> {
    let has_more = |rest: &Edn| if has_version(function, rest) { HAS_VERSIONS } else { HAS_KEYS };
    match (function, value.two()) {
        (Function::Read, Some((Edn::Nil, Edn::Nil))) => Some(HAS_VERSIONS),
        (Function::Read, Some((_, Edn::Nil))) => Some(HAS_KEYS),
        (Function::Read, Some((_, rest))) => (rest.two() == Some((&Edn::Nil, &Edn::Nil))).then_some(HAS_VERSIONS),
        (Function::CompareAndSet, Some((Edn::Word(_) | Edn::Quoted(_), rest))) => rest.two().map(|_| has_more(rest)),
        (Function::Delete, _) => (*value != Edn::Nil).then_some(HAS_KEYS),
        _ => None,
    }
}

fn two<'e, 'a>(value: &'e Edn<'a>) -> Result<(&'e Edn<'a>, &'e Edn<'a>), Text> {
    value.two().ok_or_else(|| about(&value.shown(), Text::new("is not a pair: expected [old new]", "应为 [旧值 新值]")))
}

fn integer(value: &Edn) -> Result<i64, Text> {
    value.integer().ok_or_else(|| about(&value.shown(), Text::new("is not an integer", "不是整数")))
}
