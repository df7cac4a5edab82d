//! What a text leaves open, as options. A choice that is absent is searched with each value that applies (`variants/`).

use crate::SESSIONS_MAX;
use faultline_database::{Datum, Engine, Type};
use faultline_link::packing::escaped;
use faultline_text::Text;
use serde::{Deserialize, Serialize};
use std::fmt;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choices {
    /// Whether the sessions that lack `BEGIN` run with autocommit off.
    pub(crate) assumes_begin: Option<bool>,
    /// Whether a single session runs twice at once.
    pub(crate) has_copy: Option<bool>,
    /// Whether MySQL scans a table where its rows make that cheaper than the index.
    pub(crate) plans_by_cost: Option<bool>,
    pub(crate) heap: Option<Heap>,
    /// Whether the sessions run in the same second as the setup.
    pub(crate) shares_second: Option<bool>,
    pub(crate) rollback: Option<Rollback>,
    /// The searches that use another index than that of the fixed rule.
    pub(crate) indexes: Option<Vec<IndexChoice>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct IndexChoice {
    pub session: usize,
    /// Counts the session's searches of a table from 0. A join has two.
    pub search: usize,
    pub index: String,
}

/// The order in which PostgreSQL stores the rows at the start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Heap {
    Inserted,
    /// By primary key.
    Ascending,
    Descending,
}

/// The transaction that rolls back instead of committing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Rollback {
    None,
    /// `commit` counts the session's commits from 0.
    Of {
        session: u8,
        commit: u8,
    },
}

/// A day in UTC.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Date {
    days_since_1970: u16,
}

const BEGIN: [(&str, bool); 2] = [("written", false), ("assumed", true)];
const COPIES: [(&str, bool); 2] = [("1", false), ("2", true)];
const PLANNER: [(&str, bool); 2] = [("rule", false), ("cost", true)];
const CLOCK: [(&str, bool); 2] = [("next-second", false), ("same-second", true)];
const HEAP: [(&str, Heap); 3] =
    [("inserted", Heap::Inserted), ("ascending", Heap::Ascending), ("descending", Heap::Descending)];

const BY_RULE: &str = "rule";

const SECONDS_PER_DAY: u64 = 86_400;

impl Choices {
    /// `None` if the key names no choice. An error has the valid values.
    pub(crate) fn set(&mut self, key: &str, value: &str) -> Option<Result<(), Text>> {
        Some(match key {
            "begin" => named(&BEGIN, value).map(|it| self.assumes_begin = Some(it)),
            "copies" => named(&COPIES, value).map(|it| self.has_copy = Some(it)),
            "planner" => named(&PLANNER, value).map(|it| self.plans_by_cost = Some(it)),
            "heap" => named(&HEAP, value).map(|it| self.heap = Some(it)),
            "clock" => named(&CLOCK, value).map(|it| self.shares_second = Some(it)),
            "rollback" => Rollback::parse(value).map(|it| self.rollback = Some(it)).ok_or(Text::new(
                "none, or a session's letter and the number of its transaction, as in a1",
                "none，或会话的字母加上事务的序号，例如 a1",
            )),
            "plan" => IndexChoice::parse_all(value).map(|it| self.indexes = Some(it)).ok_or(Text::new(
                "rule, or a session's letter, the number of its search and an index, as in a1.idx_no",
                "rule，或会话的字母、查找的序号加上索引名，例如 a1.idx_no",
            )),
            _ => return None,
        })
    }

    pub(crate) fn other_indexes(&self) -> &[IndexChoice] {
        self.indexes.as_deref().unwrap_or_default()
    }

    /// Each as `key=value`.
    pub(crate) fn pairs(&self) -> impl Iterator<Item = String> {
        let pairs = [
            pair("begin", &BEGIN, self.assumes_begin),
            pair("copies", &COPIES, self.has_copy),
            pair("planner", &PLANNER, self.plans_by_cost),
            pair("heap", &HEAP, self.heap),
            pair("clock", &CLOCK, self.shares_second),
            self.rollback.map(|it| format!("rollback={it}")),
            self.indexes.as_deref().map(IndexChoice::pair),
        ];
        pairs.into_iter().flatten()
    }
}

fn named<T: Copy>(values: &[(&'static str, T)], word: &str) -> Result<T, Text> {
    let value = values.iter().find(|(name, _)| *name == word).map(|(_, value)| *value);
    value.ok_or_else(|| {
        let names = Vec::from_iter(values.iter().map(|(name, _)| *name));
        Text { en: names.join(" or ").into(), zh: names.join(" 或 ").into() }
    })
}

fn pair<T: PartialEq>(key: &str, values: &[(&str, T)], chosen: Option<T>) -> Option<String> {
    let (name, _) = values.iter().find(|(_, value)| Some(value) == chosen.as_ref())?;
    Some(format!("{key}={name}"))
}

/// The session with whose letter a text begins.
fn session(text: &str) -> Option<u8> {
    text.bytes().next()?.checked_sub(b'a').filter(|it| usize::from(*it) < SESSIONS_MAX)
}

impl IndexChoice {
    fn parse_all(text: &str) -> Option<Vec<IndexChoice>> {
        if text == BY_RULE { Some(Vec::new()) } else { text.split(',').map(IndexChoice::parse).collect() }
    }

    fn parse(text: &str) -> Option<IndexChoice> {
        let (place, index) = text.split_once('.')?;
        let search = place.get(1..)?.parse::<usize>().ok()?.checked_sub(1)?;
        Some(IndexChoice { session: session(place)?.into(), search, index: index.to_owned() })
    }

    fn pair(all: &[IndexChoice]) -> String {
        let list = Vec::from_iter(all.iter().map(|choice| escaped(&choice.to_string()))).join(",");
        format!("plan={}", if all.is_empty() { BY_RULE } else { &list })
    }
}

impl fmt::Display for IndexChoice {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}{}.{}", char::from(b'a'.saturating_add(self.session as u8)), self.search + 1, self.index)
    }
}

impl Rollback {
    fn parse(text: &str) -> Option<Rollback> {
        if text == "none" {
            return Some(Rollback::None);
        }

        let session = session(text)?;
        let commit = text.get(1..)?.parse::<u8>().ok()?.checked_sub(1)?;
        Some(Rollback::Of { session, commit })
    }
}

impl fmt::Display for Rollback {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Rollback::None => out.write_str("none"),
            Rollback::Of { session, commit } => {
                write!(out, "{}{}", char::from(b'a'.saturating_add(session)), u16::from(commit) + 1)
            }
        }
    }
}

impl Date {
    /// 2030-01-01, for a run whose link has no date.
    pub const DEFAULT: Date = Date { days_since_1970: 21_915 };

    pub fn of_unix_time(seconds: u64) -> Date {
        Date { days_since_1970: (seconds / SECONDS_PER_DAY).try_into().unwrap_or(u16::MAX) }
    }

    /// The Unix time at which the setup runs.
    pub fn noon(self) -> i64 {
        (u64::from(self.days_since_1970) * SECONDS_PER_DAY + SECONDS_PER_DAY / 2) as i64
    }

    pub(crate) fn parse(text: &str) -> Option<Date> {
        let Ok(Datum::Date(days)) = Type::Date.stored(Engine::Postgres, Engine::Postgres.text(text)) else {
            return None;
        };
        Some(Date { days_since_1970: days.try_into().ok()? })
    }
}

impl fmt::Display for Date {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        Datum::Date(self.days_since_1970.into()).fmt(out)
    }
}
