//! The values of keys, rows and columns.

use super::{Collation, DAY, Decimal, calendar};
use crate::encoding::{Encode, Encoding};
use std::cmp::Ordering;
use std::fmt;
use std::sync::Arc;

/// Values are totally ordered: first by their type, with `Null` first. A boolean is a number, and a duration is a time.
#[derive(Clone, Debug)]
pub enum Datum {
    Null,
    Bool(bool),
    Int(i64),
    /// In microseconds.
    Duration(i64),
    /// A clock reading, in microseconds.
    Time(i64),
    /// A program's string, which compares by its bytes.
    Text(Arc<str>),
    /// A string of SQL.
    Collated(Arc<str>, Collation),
    /// A member of an enum, with its position from 1.
    Label(Arc<str>, u16),
    Decimal(Decimal),
    /// In days since 1970.
    Date(i32),
    /// In microseconds since 1970.
    Timestamp(i64),
    /// A row with named columns. Any other row has the one column `value`.
    Columns(Arc<[(Datum, Datum)]>),
    Opaque(Arc<Opaque>),
}

/// A value that SQL has no type for. It is stored, compared and returned.
#[derive(Debug)]
pub struct Opaque {
    /// Tells the client which of its types this is.
    pub tag: u32,
    /// Empty for a sequence.
    pub name: String,
    pub parts: Vec<Datum>,
    /// The value that it compares as, if any.
    pub plain: Option<Datum>,
}

/// A row with its primary key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Row {
    pub key: Datum,
    pub value: Datum,
}

encode_fields!(Row { key, value });

impl Opaque {
    /// The tag of a composite key, which is also that of a program's tuples.
    pub const TUPLE: u32 = 17;
}

impl Row {
    pub fn is_identical(&self, other: &Row) -> bool {
        self.key.is_identical(&other.key) && self.value.is_identical(&other.value)
    }
}

impl Datum {
    /// The only value, or else a tuple of them.
    pub fn key(values: &[Datum]) -> Datum {
        if let [only] = values { only.clone() } else { Datum::tuple(values.to_vec()) }
    }

    pub(crate) fn tuple(parts: Vec<Datum>) -> Datum {
        Datum::Opaque(Arc::new(Opaque { tag: Opaque::TUPLE, name: String::new(), parts, plain: None }))
    }

    /// The items of a tuple, or else the value itself.
    pub fn parts(&self) -> &[Datum] {
        match self {
            Datum::Opaque(opaque) if opaque.tag == Opaque::TUPLE => &opaque.parts,
            _ => std::slice::from_ref(self),
        }
    }

    /// Unlike `==`, it ignores collations.
    pub fn is_identical(&self, other: &Datum) -> bool {
        match (self, other) {
            (Datum::Collated(one, _), Datum::Collated(other, _)) => one == other,
            (Datum::Columns(ours), Datum::Columns(theirs)) => {
                let is_shared =
                    |(name, value): &(Datum, Datum)| theirs.iter().any(|it| it.0 == *name && it.1.is_identical(value));
                ours.len() == theirs.len() && ours.iter().all(is_shared)
            }
            _ => self == other,
        }
    }

    /// As in SQL.
    pub fn literal(&self) -> String {
        match self.plain() {
            Datum::Text(_) | Datum::Collated(..) | Datum::Label(..) | Datum::Date(_) | Datum::Timestamp(_) => {
                format!("'{}'", self.to_string().replace('\'', "''"))
            }
            _ => self.to_string(),
        }
    }

    /// Its columns, with these set.
    pub(crate) fn merged(&self, changes: &[(Datum, Datum)]) -> Datum {
        let mut columns = if let Datum::Columns(columns) = self { columns.to_vec() } else { Vec::new() };
        for change in changes {
            match columns.iter_mut().find(|(name, _)| *name == change.0) {
                Some((_, value)) => *value = change.1.clone(),
                None => columns.push(change.clone()),
            }
        }
        Datum::Columns(columns.into())
    }

    pub fn text(text: &str) -> Datum {
        Datum::Text(text.into())
    }

    pub(crate) fn plain(&self) -> &Datum {
        match self {
            Datum::Opaque(opaque) => opaque.plain.as_ref().unwrap_or(self),
            _ => self,
        }
    }

    pub fn is_null(&self) -> bool {
        matches!(self, Datum::Null)
    }

    /// The rank of its type, and its magnitude if it has one.
    pub(crate) fn rank(&self) -> (u8, i64) {
        match self.plain() {
            Datum::Null => (0, 0),
            Datum::Bool(flag) => (1, (*flag).into()),
            Datum::Int(number) => (1, *number),
            Datum::Duration(micros) | Datum::Time(micros) => (2, *micros),
            Datum::Text(_) => (3, 0),
            Datum::Opaque(_) => (4, 0),
            Datum::Columns(_) => (5, 0),
            Datum::Decimal(_) => (1, 0),
            Datum::Collated(..) => (6, 0),
            Datum::Label(_, position) => (7, (*position).into()),
            Datum::Date(days) => (8, DAY.saturating_mul((*days).into())),
            Datum::Timestamp(micros) => (8, *micros),
        }
    }

    /// `None` unless the other is a number or a duration that can be subtracted.
    pub fn minus(&self, other: &Datum) -> Option<Datum> {
        let negated = other.rank().1.checked_neg()?;
        match other.plain() {
            Datum::Bool(_) | Datum::Int(_) => self.plus(&Datum::Int(negated)),
            Datum::Duration(_) => self.plus(&Datum::Duration(negated)),
            _ => None,
        }
    }

    /// `None` if the types do not match, or on an overflow. Strings and sequences are concatenated.
    pub(crate) fn plus(&self, amount: &Datum) -> Option<Datum> {
        use Datum::*;
        let sum = self.rank().1.checked_add(amount.rank().1)?;
        Some(match (self.plain(), amount.plain()) {
            (Bool(_) | Int(_), Bool(_) | Int(_)) => Int(sum),
            (Duration(_), Duration(_)) => Duration(sum),
            (Time(_), Duration(_)) | (Duration(_), Time(_)) => Time(sum),
            (Text(one), Text(other)) => Datum::text(&[&**one, other].concat()),
            (Opaque(one), Opaque(other)) if one.name.is_empty() && one.tag == other.tag => {
                let parts = one.parts.iter().chain(&other.parts).cloned().collect();
                Opaque(Arc::new(self::Opaque { tag: one.tag, name: String::new(), parts, plain: None }))
            }
            _ => return None,
        })
    }
}

/// Compares rows with as many columns, whatever the order in which they list them.
fn compare_columns(ours: &[(Datum, Datum)], theirs: &[(Datum, Datum)]) -> Ordering {
    let first_difference = |ours: &[(Datum, Datum)], theirs: &[(Datum, Datum)]| {
        ours.iter().filter(|column| !theirs.contains(column)).min().cloned()
    };
    first_difference(ours, theirs).cmp(&first_difference(theirs, ours))
}

impl Ord for Datum {
    fn cmp(&self, other: &Datum) -> Ordering {
        match (self.plain(), other.plain()) {
            (Datum::Int(one), Datum::Int(other)) => one.cmp(other),
            (Datum::Text(one), Datum::Text(other)) => one.cmp(other),
            (Datum::Collated(one, ours), Datum::Collated(other, theirs)) => ours.max(theirs).compare(one, other),
            (Datum::Decimal(_), _) | (_, Datum::Decimal(_)) => match self.as_decimal().zip(other.as_decimal()) {
                Some((one, other)) => one.compare(other),
                None => self.rank().cmp(&other.rank()),
            },
            (Datum::Columns(ours), Datum::Columns(theirs)) => {
                ours.len().cmp(&theirs.len()).then_with(|| compare_columns(ours, theirs))
            }
            (Datum::Opaque(one), Datum::Opaque(other)) => {
                (&one.name, one.tag, &one.parts).cmp(&(&other.name, other.tag, &other.parts))
            }
            _ => self.rank().cmp(&other.rank()),
        }
    }
}

impl PartialOrd for Datum {
    fn partial_cmp(&self, other: &Datum) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Datum {
    fn eq(&self, other: &Datum) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for Datum {}

/// Without quotes.
impl fmt::Display for Datum {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.plain() {
            Datum::Null => out.write_str("NULL"),
            Datum::Bool(flag) => out.write_str(if *flag { "TRUE" } else { "FALSE" }),
            Datum::Int(number) => write!(out, "{number}"),
            Datum::Duration(micros) | Datum::Time(micros) => {
                let sign = if *micros < 0 { "-" } else { "" };
                let micros = micros.unsigned_abs();
                let seconds = format!("{sign}{}.{:06}", micros / 1_000_000, micros % 1_000_000);
                write!(out, "{}s", seconds.trim_end_matches('0').trim_end_matches('.'))
            }
            Datum::Text(text) => out.write_str(&faultline_text::id::without_ranks(text)),
            Datum::Collated(text, _) | Datum::Label(text, _) => out.write_str(text),
            Datum::Decimal(number) => number.fmt(out),
            Datum::Date(days) => out.write_str(&calendar::date((*days).into())),
            Datum::Timestamp(micros) => out.write_str(&calendar::timestamp(*micros)),
            Datum::Columns(columns) => {
                write!(out, "{{{}}}", joined(columns.iter().map(|(name, value)| format!("{name}: {value}"))))
            }
            Datum::Opaque(opaque) if opaque.parts.is_empty() && !opaque.name.is_empty() => out.write_str(&opaque.name),
            Datum::Opaque(opaque) => write!(out, "{}({})", opaque.name, joined(&opaque.parts)),
        }
    }
}

/// The items, separated by commas.
pub(crate) fn joined(items: impl IntoIterator<Item = impl ToString>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(", ")
}

impl Encode for Datum {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Datum::Null => out.variant(0, &[]),
            Datum::Bool(flag) => out.variant(1, &[flag]),
            Datum::Int(number) => out.variant(2, &[number]),
            Datum::Duration(micros) => {
                out.variant(3, &[micros]);
                out.has_durations = true;
            }
            Datum::Time(micros) => {
                out.variant(4, &[]);
                out.times.push(*micros);
            }
            Datum::Text(text) => out.variant(5, &[text]),
            Datum::Columns(columns) => out.variant(6, &[columns]),
            Datum::Opaque(opaque) => out.variant(7, &[&opaque.tag, &opaque.parts]),
            Datum::Collated(text, collation) => out.variant(8, &[text, collation]),
            Datum::Label(text, position) => out.variant(9, &[text, position]),
            Datum::Decimal(number) => {
                out.variant(10, &[&(number.units() as i64), &((number.units() >> 64) as i64), &number.scale()])
            }
            Datum::Date(days) => out.variant(11, &[days]),
            Datum::Timestamp(micros) => out.variant(12, &[micros]),
        }
    }
}
