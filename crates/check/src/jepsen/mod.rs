//! A reader for Jepsen, Knossos and Maelstrom histories: `history.edn`, `history.txt` and `jepsen.log`. An event is a
//! line of process, type (`:invoke`, `:ok`, `:fail`, `:info`), function and value, or a map with these keys.
//!
//! `:fail` means that an operation did not take effect. After `:info`, or without a completion, it is indeterminate: it
//! may take effect at any later time, or never.

mod edn;
mod events;
mod reading;
#[cfg(test)]
mod tests;
mod values;
mod written;

pub use reading::{Nil, Reading, Specification};
pub use written::{quoted, written};

use super::linearizable::{History, KeyValueCall, Keys, RegisterAnswer, VersionedAnswer};
use events::{Event, Events, Kind};
use faultline_text::Text;
use faultline_text::say;
use serde::{Deserialize, Serialize};

const TRANSACTIONS: Text = Text::new(
    "transactions (:txn) are not supported, only operations on a single key; check this history with Elle",
    "不支持事务（:txn），只支持单个 key 上的操作；这类历史记录请用 Elle 检查",
);

/// A parsed history with source locations.
pub struct Recorded {
    pub history: History<Keys>,
    /// One for each operation of the history.
    pub places: Vec<Places>,
    /// The number of events read, including those of failed operations.
    pub events: usize,
    /// The number of reads that returned nil.
    pub nil_reads: usize,
    /// The number of responses that reveal a value. Without any, a history is trivially linearizable.
    pub telling: usize,
}

/// An operation's source location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Places {
    pub called: Line,
    pub answered: Option<Line>,
    /// The value observed by a read or a successful CAS.
    pub found: Option<String>,
}

/// A line, counted from 1, without its log prefix.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    pub number: usize,
    pub text: String,
}

/// A parse error; the reason has no final full stop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadLine {
    pub number: usize,
    pub why: Text,
}

/// An error message that starts by quoting the input.
fn about(words: &str, says: Text) -> Text {
    say!("“{words}” {says}", "“{words}”{}", says.zh)
}

/// Parses an option's EDN value into the text that is compared; none for nil.
pub fn value(text: &str) -> Result<Option<String>, Text> {
    let mut reader = edn::Reader::of(text);
    let value = reader.next()?.ok_or(Text::new("a value is missing", "缺少值"))?;
    match reader.next()? {
        None => Ok(value.text()),
        Some(_) => Err(Text::new("expected a single value", "只能有一个值")),
    }
}

/// Parsers for an invocation, and for a response's optional version and value.
type ParseCall = fn(&Event) -> Result<KeyValueCall, Text>;
type ParseResponse = fn(&Event, &Event) -> Result<(Option<u64>, Option<String>), Text>;

/// Parses a history, stopping at the first invalid line.
pub fn read(text: &str, specification: Specification, nil: Nil) -> Result<Recorded, BadLine> {
    let (called, parse_response): (ParseCall, ParseResponse) = match specification {
        Specification::Register => (values::register, values::register_response),
        Specification::KeyValue => (values::key_value, values::key_value_response),
        Specification::Versioned => (values::versioned, values::versioned_response),
    };
    let mut recorded =
        Recorded { history: History::default(), places: Vec::new(), events: 0, nil_reads: 0, telling: 0 };
    // Each operation's invocation, which its response must match.
    let mut calls: Vec<Event> = Vec::new();
    for event in Events::of(text) {
        let event = event?;
        recorded.events += 1;
        let (number, process) = (event.number, event.process);
        let bad = |why: Text| BadLine { number, why };
        if event.function == "txn" {
            return Err(bad(TRANSACTIONS));
        }
        let line = Line { number, text: event.text.clone() };
        if event.kind == Kind::Invoke {
            recorded.history.call(process, called(&event).map_err(bad)?).map_err(|_| {
                let since = recorded.history.outstanding(process).map_or(0, |index| calls[index].number);
                bad(say!(
                    "process {process} invokes an operation while the one on line {since} is pending",
                    "进程 {process} 在第 {since} 行的操作尚未返回，就又发起了调用"
                ))
            })?;
            recorded.places.push(Places { called: line, answered: None, found: None });
            calls.push(event);
            continue;
        }
        let nothing = || {
            bad(say!("process {process} has a response without an invocation", "进程 {process} 的响应没有对应的调用"))
        };
        let index = recorded.history.outstanding(process).ok_or_else(nothing)?;
        let call = &calls[index];
        if call.function != event.function {
            let (function, asked, since) = (&event.function, &call.function, call.number);
            return Err(bad(say!(
                "the response “:{function}” does not match “:{asked}” on line {since}",
                "第 {since} 行调用的是“:{asked}”，响应却是“:{function}”"
            )));
        }
        let mut happened = event.kind != Kind::Fail;
        if event.kind == Kind::Ok {
            let (version, value) = parse_response(call, &event).map_err(bad)?;
            let is_nil = values::reads(&event) && version.is_none() && value.is_none();
            recorded.nil_reads += usize::from(is_nil);
            // A read with an unknown result constrains nothing, so drop it.
            happened = !is_nil || nil == Nil::Nothing;
            if happened {
                let tells = values::reads(&event) || event.function == "cas" || version.is_some();
                recorded.telling += usize::from(tells);
                let places = &mut recorded.places[index];
                (places.answered, places.found) = (Some(line), value.clone().or_else(|| values::expected(call)));
                let answer = if values::reads(&event) { RegisterAnswer::Holds(value) } else { RegisterAnswer::Done };
                recorded.history.answer(process, VersionedAnswer { version, answer }).map_err(|_| nothing())?;
            }
        } else if event.kind == Kind::Info {
            recorded.history.give_up(process).map_err(|_| nothing())?;
        }
        if !happened {
            recorded.history.fail(process).map_err(|_| nothing())?;
            recorded.places.remove(index);
            calls.remove(index);
        }
    }
    Ok(recorded)
}
