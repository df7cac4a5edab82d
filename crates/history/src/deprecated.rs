//! The released API for register histories, as `faultline::check::jepsen`. It converts to and from [`History`].

#![expect(deprecated)]

pub use crate::{BadLine, Line, Nil, Reading, Specification, quoted, value};

use crate::{Action, History, Limits, Options};
use faultline_check::linearizable::{self, Call, Effort, KeyValueCall, Keys, RegisterAnswer, VersionedAnswer};
use faultline_text::Text;

/// A parsed history with source locations.
#[deprecated = "use `faultline::history::History`"]
pub struct Recorded {
    pub history: linearizable::History<Keys>,
    /// One for each operation of the history.
    pub places: Vec<Places>,
    /// The number of events read, including those of failed operations.
    pub events: usize,
    /// The number of reads that returned nil.
    pub nil_reads: usize,
    /// The number of responses that reveal a value.
    pub telling: usize,
}

/// An operation's source location.
#[deprecated = "use `faultline::history::History::line`"]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Places {
    pub called: Line,
    pub answered: Option<Line>,
    /// The value observed by a read or a successful CAS.
    pub found: Option<String>,
}

/// Parses a history of registers. One whose appends are read as lists, or an excerpt, needs the new API too.
#[deprecated = "use `faultline::history::History::read`"]
pub fn read(text: &str, specification: Specification, nil: Nil) -> Result<Recorded, BadLine> {
    let history = History::read(text.replace("\r\n", "\n"), &Reading { specification, initial: None, nil }.into())?;
    let has_failed_comparison = history.operations.iter().any(|operation| operation.action.unexpected().is_some());
    if !specification.is_register() || has_failed_comparison || history.appends_to_lists || history.is_excerpt {
        let why = Text::new(
            "this history needs faultline::history::History",
            "这份历史记录需要使用 faultline::history::History",
        );
        return Err(BadLine { number: 1, why });
    }
    let mut operations: Vec<_> = history.operations.iter().collect();
    operations.sort_by_key(|operation| operation.called);
    let text = |value| history.text(value).map(str::to_owned);
    let mut calls = Vec::new();
    let mut places = Vec::new();
    for (operation, index) in operations.iter().zip(0..) {
        let key = text(operation.key).unwrap_or_default();
        let (call, answer) = match operation.action {
            Action::Read(value) => (KeyValueCall::Get(key), RegisterAnswer::Holds(text(value))),
            Action::Append(value) => (KeyValueCall::Append(key, text(value).unwrap_or_default()), RegisterAnswer::Done),
            Action::CompareAndSet { expected, new } => {
                (KeyValueCall::CompareAndSet(key, text(expected), text(new)), RegisterAnswer::Done)
            }
            other => (KeyValueCall::Put(key, other.written().and_then(text)), RegisterAnswer::Done),
        };
        let number = |value| history.text(value)?.parse().ok();
        let is_completed = operation.is_completed();
        calls.push(Call {
            process: number(operation.process).unwrap_or(index),
            call,
            answer: is_completed.then(|| VersionedAnswer { version: number(operation.version), answer }),
            called: operation.called.into(),
            returned: if is_completed { operation.returned.into() } else { u64::MAX },
        });
        places.push(Places {
            called: history.line(operation.invocation),
            answered: is_completed.then(|| history.line(operation.response)),
            found: operation.found().and_then(text),
        });
    }
    let telling = operations.iter().filter(|operation| operation.observes()).count();
    Ok(Recorded {
        history: linearizable::History::of(calls),
        places,
        events: history.records,
        nil_reads: history.nil_reads,
        telling,
    })
}

/// Serialises a history so that [`read`] restores it.
#[deprecated = "use `faultline::history::History::written`"]
pub fn written(history: &linearizable::History<Keys>, specification: Specification) -> String {
    let mut lines = Vec::new();
    for Call { process, call, answer, called, returned } in history.calls() {
        let line = |kind, answer: Option<&VersionedAnswer>| {
            let (function, key, value) = match (call, answer.map(|answer| &answer.answer)) {
                (KeyValueCall::Get(key), Some(RegisterAnswer::Holds(value))) => ("read", key, quoted(value.as_deref())),
                (KeyValueCall::Get(key), _) => ("read", key, quoted(None)),
                (KeyValueCall::Put(key, value), _) => ("write", key, quoted(value.as_deref())),
                (KeyValueCall::Append(key, more), _) => ("append", key, quoted(Some(more))),
                (KeyValueCall::CompareAndSet(key, expected, new), _) => {
                    ("cas", key, format!("[{} {}]", quoted(expected.as_deref()), quoted(new.as_deref())))
                }
            };
            let key = quoted(Some(key));
            let version = answer.and_then(|answer| answer.version);
            let value = match specification {
                Specification::KeyValue => format!("[{key} {value}]"),
                Specification::Versioned => {
                    format!("[{key} [{} {value}]]", version.map_or(quoted(None), |it| it.to_string()))
                }
                _ => value,
            };
            format!("{process} :{kind} :{function} {value}\n")
        };
        lines.push((called, line("invoke", None)));
        lines.push(answer.as_ref().map_or_else(|| (called, line("info", None)), |it| (returned, line("ok", Some(it)))));
    }
    lines.sort_by_key(|(step, _)| *step);
    lines.into_iter().map(|(_, line)| line).collect()
}

impl Specification {
    /// The detected data type, or `Register` if the text cannot be read.
    #[deprecated = "use `History::read` without a specification"]
    pub fn fitting(text: &str) -> Specification {
        History::read(text.to_owned(), &Options::default())
            .map_or(Specification::Register, |it| it.reading.specification)
    }
}

impl Reading {
    /// The sequential specification of a register history.
    #[deprecated = "use `History::check`"]
    pub fn keys(&self) -> Keys {
        let versioned = self.specification == Specification::Versioned;
        Keys { initial: self.initial.clone().filter(|_| !versioned), versioned }
    }

    /// Another initial value or meaning of nil that makes the history linearizable.
    #[deprecated = "use `History::suggestion`"]
    pub fn otherwise(&self, text: &str, _recorded: &Recorded, _wrong: usize, effort: &mut Effort) -> Option<Reading> {
        let history = History::read(text.to_owned(), &self.clone().into()).ok()?;
        let configurations = effort.limit.saturating_sub(effort.spent);
        let limits = Limits { configurations, bytes: usize::MAX, threads: 1, decides_all: false };
        let report = history.check(&limits, effort.progress);
        match history.suggestion(&report, &limits) {
            Some(suggestion) => suggestion.violated_line.is_none().then_some(suggestion.reading),
            None => history.has_transient_nil(&report, &limits).then(|| Reading { nil: Nil::Unknown, ..self.clone() }),
        }
    }
}
