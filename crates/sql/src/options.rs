//! The options of a check, which follow `?` in a link and on the command line, and its budget.

use crate::SESSIONS_MAX;
use crate::answer::{Answer, Run};
use crate::choices::{Choices, Date};
use crate::error::Error;
use crate::schedule::Schedule;
use faultline_database::{Engine, Isolation};
use faultline_link::packing::{escaped, unescaped};
use faultline_link::parsing::InputSlice;
use faultline_text::{Text, say};
use std::fmt;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Options {
    /// Detected from the text if absent.
    pub engine: Option<Engine>,
    pub isolation: Option<Isolation>,
    /// How many connections may break.
    pub faults: usize,
    /// The name of the index for the statement that starts on each line.
    pub indexes: Vec<(u32, String)>,
    pub choices: Choices,
    /// The day on which the SQL runs, for the parser. The library has no clock: see [`Options::dated`].
    pub date: Option<Date>,
    /// The properties to check; all if empty.
    pub properties: Vec<String>,
    /// Checks this run instead of searching.
    pub order: Option<Schedule>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Budget {
    /// The most states in each stage of the search at each level.
    pub states: u32,
    /// Whether to search the engine's other levels too, and to try fixes for a deadlock.
    pub other_levels: bool,
    /// The most memory for the states of one stage.
    pub memory_bytes: u64,
    /// Whether independent statements and steps run in only one order. The verdicts are the same.
    pub reduces: bool,
}

impl Budget {
    pub const PAGE: Budget = Budget { states: 30_000, other_levels: true, memory_bytes: 250_000_000, reduces: true };
    pub const COMMAND_LINE: Budget =
        Budget { states: 300_000, other_levels: true, memory_bytes: 500_000_000, reduces: true };
}

impl Options {
    /// Reads `engine=mysql&isolation=repeatable-read`.
    pub fn parse(query: &str) -> Result<Options, Error> {
        let mut options = Options::default();
        for pair in faultline_link::pairs(InputSlice::of(query)) {
            options.set(pair.key.text(), &unescaped(pair.value.text()))?;
        }
        Ok(options)
    }

    /// With today's date, unless they have one. A run that was saved without a date keeps [`Date::DEFAULT`].
    pub fn dated(&self, today: Date) -> Options {
        let is_saved_run = self.order.as_ref().is_some_and(|order| !order.0.is_empty());
        Options { date: self.date.or((!is_saved_run).then_some(today)), ..self.clone() }
    }

    /// Drops the given run, and the choices that it needed, so that a search covers every variant.
    pub fn forget_run(&mut self) {
        if self.order.take().is_some_and(|order| !order.0.is_empty()) {
            self.choices = Choices::default();
        }
    }

    /// With all that one of their answer's runs depends on, except for its `order`.
    pub fn of_run(&self, answer: &Answer, run: &Run) -> Options {
        Options {
            engine: Some(answer.engine),
            choices: run.variant.as_ref().map_or(&self.choices, |variant| &variant.choices).clone(),
            date: answer.date.or(self.date),
            ..self.clone()
        }
    }

    /// Those under which the [fixed text](crate::answer::Advice::fixed) of an answer's advice was searched.
    pub fn of_fix(&self, answer: &Answer) -> Options {
        Options {
            engine: Some(answer.engine),
            isolation: Some(answer.isolation),
            faults: self.faults,
            date: answer.date,
            ..Options::default()
        }
    }

    /// Sets one option, replacing its earlier value.
    pub fn set(&mut self, key: &str, value: &str) -> Result<(), Error> {
        let invalid = |expected: Text| {
            Error::new(say!(
                "“{key}={value}” is not valid. Use {expected}.",
                "“{key}={value}”无效。可用的值：{expected:#}。"
            ))
        };

        if let Some(outcome) = self.choices.set(key, value) {
            return outcome.map_err(invalid);
        }
        match key {
            "date" => {
                let expected = Text::new("a date from 1970-01-01 to 2149-06-06", "1970-01-01 到 2149-06-06 之间的日期");
                self.date = Some(Date::parse(value).ok_or_else(|| invalid(expected))?);
            }
            "engine" => {
                let expected = Text::new("mysql or postgresql", "mysql 或 postgresql");
                self.engine = Some(Engine::named(value).ok_or_else(|| invalid(expected))?);
            }
            "isolation" => {
                let expected = Text::new(
                    "read-uncommitted, read-committed, repeatable-read or serializable",
                    "read-uncommitted、read-committed、repeatable-read 或 serializable",
                );
                self.isolation = Some(Isolation::named(value).ok_or_else(|| invalid(expected))?);
            }
            "faults" => {
                let expected = say!("a number from 0 to {SESSIONS_MAX}", "0 到 {SESSIONS_MAX} 之间的整数");
                self.faults = value.parse().ok().filter(|it| *it <= SESSIONS_MAX).ok_or_else(|| invalid(expected))?;
            }
            "order" => {
                let expected = Text::new(
                    "a session's letter for each statement, as in abab",
                    "会话的字母，每条语句一个，例如 abab",
                );
                self.order = Some(Schedule::parse(value).ok_or_else(|| invalid(expected))?);
            }
            "property" => self.properties = value.split(',').map(str::to_owned).collect(),
            _ => {
                let line = key.strip_prefix("index.").and_then(|line| line.parse().ok()).ok_or_else(|| {
                    Error::new(say!(
                        "SQL has no option “{key}”. Use engine, isolation, faults, index.LINE, date, begin, copies, rollback, planner, plan, heap, clock, property or order.",
                        "SQL 没有“{key}”选项。请使用 engine、isolation、faults、index.行号、date、begin、copies、rollback、planner、plan、heap、clock、property 或 order。"
                    ))
                })?;
                self.indexes.retain(|(other, _)| *other != line);
                self.indexes.push((line, value.to_owned()));
            }
        }
        Ok(())
    }
}

impl fmt::Display for Options {
    /// The inverse of [`Options::parse`].
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut pairs = Vec::new();
        if let Some(engine) = self.engine {
            pairs.push(format!("engine={}", engine_word(engine)));
        }
        if let Some(level) = self.isolation {
            pairs.push(format!("isolation={}", level_word(level)));
        }
        if self.faults > 0 {
            pairs.push(format!("faults={}", self.faults));
        }
        for (line, name) in &self.indexes {
            pairs.push(format!("index.{line}={}", escaped(name)));
        }
        pairs.extend(self.date.map(|date| format!("date={date}")));
        pairs.extend(self.choices.pairs());
        if !self.properties.is_empty() {
            pairs.push(format!("property={}", escaped(&self.properties.join(","))));
        }
        if let Some(order) = &self.order {
            pairs.push(format!("order={order}"));
        }
        out.write_str(&pairs.join("&"))
    }
}

/// The value of the option `engine`.
pub fn engine_word(engine: Engine) -> &'static str {
    match engine {
        Engine::Postgres => "postgresql",
        Engine::InnoDb => "mysql",
    }
}

/// The levels that differ in an engine, weakest first.
pub fn levels(engine: Engine) -> &'static [Isolation] {
    use Isolation::*;
    match engine {
        Engine::Postgres => &[ReadCommitted, RepeatableRead, Serializable],
        Engine::InnoDb => &[ReadUncommitted, ReadCommitted, RepeatableRead, Serializable],
    }
}

/// The value of the option `isolation`.
pub fn level_word(level: Isolation) -> &'static str {
    match level {
        Isolation::ReadUncommitted => "read-uncommitted",
        Isolation::ReadCommitted => "read-committed",
        Isolation::RepeatableRead => "repeatable-read",
        Isolation::Serializable => "serializable",
    }
}

pub fn level_title(level: Isolation) -> Text {
    match level {
        Isolation::ReadUncommitted => Text::new("Read uncommitted", "读未提交"),
        Isolation::ReadCommitted => Text::new("Read committed", "读已提交"),
        Isolation::RepeatableRead => Text::new("Repeatable read", "可重复读"),
        Isolation::Serializable => Text::new("Serializable", "串行化"),
    }
}
