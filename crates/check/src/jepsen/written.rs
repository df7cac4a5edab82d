//! A writer for the `history.txt` format: operations only, without times, hosts or errors.

use super::Specification;
use crate::linearizable::{History, KeyValueCall, Keys, RegisterAnswer, VersionedAnswer};

/// Serialises a history so that [`read`](super::read) restores it.
pub fn written(history: &History<Keys>, specification: Specification) -> String {
    let mut lines = Vec::new();
    for operation in history.calls() {
        let line = |kind, answer| {
            format!("{} :{kind} {}\n", operation.process, function_and_value(&operation.call, answer, specification))
        };
        lines.push((operation.called, line("invoke", None)));
        lines.push(match &operation.answer {
            Some(answer) => (operation.returned, line("ok", Some(answer))),
            None => (operation.called, line("info", None)),
        });
    }
    lines.sort_by_key(|(step, _)| *step);
    lines.into_iter().map(|(_, line)| line).collect()
}

/// The function and the value of a line.
fn function_and_value(call: &KeyValueCall, answer: Option<&VersionedAnswer>, specification: Specification) -> String {
    let (function, key, value) = match (call, answer.map(|answer| &answer.answer)) {
        (KeyValueCall::Get(key), Some(RegisterAnswer::Holds(value))) => ("read", key, quoted(value.as_deref())),
        (KeyValueCall::Get(key), _) => ("read", key, quoted(None)),
        (KeyValueCall::Put(key, value), _) => ("write", key, quoted(value.as_deref())),
        (KeyValueCall::Append(key, more), _) => ("append", key, quoted(Some(more))),
        (KeyValueCall::CompareAndSet(key, expected, new), _) => {
            ("cas", key, format!("[{} {}]", quoted(expected.as_deref()), quoted(new.as_deref())))
        }
    };
    let version = answer.and_then(|answer| answer.version).map_or_else(|| quoted(None), |version| version.to_string());
    let key = quoted(Some(key));
    match specification {
        Specification::Register => format!(":{function} {value}"),
        Specification::KeyValue => format!(":{function} [{key} {value}]"),
        Specification::Versioned => format!(":{function} [{key} [{version} {value}]]"),
    }
}

/// Formats a value on one line, as [`value`](super::value) parses it.
pub fn quoted(value: Option<&str>) -> String {
    match value {
        None => "nil".to_owned(),
        Some(number) if number.parse::<i64>().is_ok() => number.to_owned(),
        Some(text) => format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")),
    }
}
