//! The types of columns, and the conversions between values.

use super::{Collation, DAY, Datum, Decimal, calendar};
use crate::encoding::{Encode, Encoding};
use crate::error::Error;
use crate::schema::Engine;
use faultline_text::say;
use std::cmp::Ordering;
use std::sync::Arc;

/// 2028-12-31, in days since 1970.
const SAMPLE_DAY: i32 = 21_549;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Type {
    /// PostgreSQL's. MySQL's is an integer.
    Boolean,
    Integer {
        bytes: u8,
        is_unsigned: bool,
    },
    /// With its precision and its scale.
    Decimal(Option<(u8, u8)>),
    /// `CHAR` is fixed, and drops trailing spaces.
    Text {
        length: Option<usize>,
        is_fixed: bool,
        collation: Collation,
    },
    Date,
    /// With the number of digits in a fraction of a second.
    Timestamp {
        precision: u8,
    },
    Enum(Arc<[Arc<str>]>),
}

impl Type {
    /// A value as a column of this type stores it. MySQL is in strict mode.
    pub fn stored(&self, engine: Engine, value: Datum) -> Result<Datum, Error> {
        let number =
            || value.as_decimal().or_else(|| Decimal::parse(value.as_text()?.trim())).ok_or_else(|| value.misfit());
        match self {
            _ if value.is_null() => Ok(value),
            Type::Boolean => value.to_bool().map(Datum::Bool),
            Type::Integer { bytes, is_unsigned } => {
                let size = 1_i128 << (8 * bytes.min(&8));
                let range = if *is_unsigned { 0..size } else { -size / 2..size / 2 };
                number()?
                    .rounded(0)
                    .filter(|it| range.contains(&it.units()))
                    .map(Datum::narrowed)
                    .ok_or(Error::OutOfRange)
            }
            Type::Decimal(None) => number().map(Datum::Decimal),
            Type::Decimal(Some((precision, scale))) => {
                let rounded =
                    number()?.rounded(i8::try_from(*scale).unwrap_or(i8::MAX)).ok_or_else(|| value.misfit())?;
                if rounded.has_at_most(*precision) { Ok(Datum::Decimal(rounded)) } else { Err(Error::OutOfRange) }
            }
            Type::Text { length, is_fixed, collation } => {
                let text = value.to_text(engine);
                let end = length.and_then(|length| text.char_indices().nth(length)).map_or(text.len(), |(end, _)| end);
                let trimmed = text.trim_end_matches(' ');
                let kept = if *is_fixed { trimmed } else { &text[..end] };
                if trimmed.len() > end { Err(Error::TooLong) } else { Ok(Datum::Collated(kept.into(), *collation)) }
            }
            Type::Date => Ok(Datum::Date(value.to_micros()?.div_euclid(DAY) as i32)),
            Type::Timestamp { precision } => {
                let unit = 10_i64.pow(6_u32.saturating_sub((*precision).into()));
                Ok(Datum::Timestamp(value.to_micros()?.saturating_add(unit / 2).div_euclid(unit).saturating_mul(unit)))
            }
            Type::Enum(labels) => {
                let is_named = |label: &str| {
                    value.as_text().is_some_and(|it| engine.default_collation().compare(it, label).is_eq())
                };
                let found = labels
                    .iter()
                    .zip(1..=u16::MAX)
                    .find(|(label, at)| is_named(label) || value == Datum::Int((*at).into()));
                found.map(|(label, position)| Datum::Label(label.clone(), position)).ok_or_else(|| value.misfit())
            }
        }
    }

    /// A value of this type. Different small numbers, from 1, give different values where the type has enough.
    pub fn sample(&self, number: usize) -> Datum {
        let days = number as i32 + SAMPLE_DAY;
        match self {
            Type::Boolean => Datum::Bool(number % 2 == 1),
            Type::Integer { .. } => Datum::Int(number as i64),
            Type::Decimal(_) => Datum::Decimal((number as i64).into()),
            Type::Text { collation, .. } => Datum::Collated(number.to_string().into(), *collation),
            Type::Date => Datum::Date(days),
            Type::Timestamp { .. } => Datum::Timestamp(i64::from(days) * DAY),
            Type::Enum(labels) => {
                let position = number.saturating_sub(1).checked_rem(labels.len());
                position.map_or(Datum::Null, |at| Datum::Label(labels[at].clone(), at as u16 + 1))
            }
        }
    }

    /// A constant as an index of this type looks it up. `None` if the column would be converted instead, as in `phone = 138`.
    pub(crate) fn sought(&self, engine: Engine, value: &Datum) -> Option<Datum> {
        match self {
            Type::Boolean | Type::Enum(_) => self.stored(engine, value.clone()).ok(),
            Type::Integer { .. } | Type::Decimal(_) => value.to_number(engine).ok().map(Datum::narrowed),
            Type::Text { collation, .. } => match value {
                Datum::Collated(_, own) if own > collation => None,
                _ => Some(Datum::Collated(value.as_text()?.into(), *collation)),
            },
            Type::Date | Type::Timestamp { .. } => value.to_micros().ok().map(Datum::Timestamp),
        }
    }
}

impl Datum {
    /// A numeric literal of SQL. `None` if it has more than 38 digits.
    pub fn number(text: &str) -> Option<Datum> {
        Decimal::parse(text).map(Datum::narrowed)
    }

    /// An `Int` if it has no point and fits.
    pub(crate) fn narrowed(number: Decimal) -> Datum {
        i64::try_from(number.units()).ok().filter(|_| number.scale() == 0).map_or(Datum::Decimal(number), Datum::Int)
    }

    pub(crate) fn misfit(&self) -> Error {
        let value = self.literal();
        Error::invalid(say!(
            "{value} does not fit the type that is needed here, or its conversion is not modelled. Write a value of that type.",
            "{value} 不符合此处所需的类型，或模型不支持这种转换。请改用该类型的值。"
        ))
    }

    pub(crate) fn as_text(&self) -> Option<&str> {
        match self.plain() {
            Datum::Text(text) | Datum::Collated(text, _) | Datum::Label(text, _) => Some(text),
            _ => None,
        }
    }

    pub(crate) fn as_decimal(&self) -> Option<Decimal> {
        match self.plain() {
            Datum::Bool(_) | Datum::Int(_) => Some(self.rank().1.into()),
            Datum::Decimal(number) => Some(*number),
            _ => None,
        }
    }

    pub(crate) fn to_text(&self, engine: Engine) -> String {
        match (self, engine) {
            (Datum::Bool(flag), Engine::InnoDb) => u8::from(*flag).to_string(),
            (Datum::Bool(flag), Engine::Postgres) => flag.to_string(),
            _ => self.to_string(),
        }
    }

    /// MySQL reads as much of a string as is a number.
    pub(crate) fn to_number(&self, engine: Engine) -> Result<Decimal, Error> {
        let number = match (self, engine) {
            (Datum::Collated(text, _), Engine::Postgres) => Decimal::parse(text.trim()),
            (Datum::Collated(text, _), Engine::InnoDb) => {
                let text = text.trim();
                (1..=text.len().min(48)).rev().find_map(|end| Decimal::parse(text.get(..end)?)).or(Some(0.into()))
            }
            (Datum::Label(_, position), Engine::InnoDb) => Some(i64::from(*position).into()),
            _ => self.as_decimal(),
        };
        number.ok_or_else(|| self.misfit())
    }

    pub(crate) fn to_bool(&self) -> Result<bool, Error> {
        match self.as_text().map(|text| text.trim().to_ascii_lowercase()).as_deref() {
            Some("t" | "true" | "y" | "yes" | "on" | "1") => Ok(true),
            Some("f" | "false" | "n" | "no" | "off" | "0") => Ok(false),
            _ => self.as_decimal().map(|number| number.units() != 0).ok_or_else(|| self.misfit()),
        }
    }

    pub(crate) fn to_micros(&self) -> Result<i64, Error> {
        match self {
            Datum::Date(_) | Datum::Timestamp(_) => Ok(self.rank().1),
            _ => self.as_text().and_then(calendar::parse).ok_or_else(|| self.misfit()),
        }
    }

    /// Compares two values that are not null. A string of SQL is converted to the type of the other.
    pub(crate) fn compare(&self, other: &Datum, engine: Engine) -> Result<Ordering, Error> {
        use Datum::*;
        Ok(match (self, other) {
            (Collated(..), Collated(..)) => self.cmp(other),
            (Label(..), Label(..)) if engine == Engine::Postgres => self.cmp(other),
            (Label(one, _) | Collated(one, _), Label(other, _) | Collated(other, _)) => {
                engine.default_collation().compare(one, other)
            }
            (Date(_) | Timestamp(_), _) | (_, Date(_) | Timestamp(_)) => self.to_micros()?.cmp(&other.to_micros()?),
            (Bool(_), Collated(..)) | (Collated(..), Bool(_)) if engine == Engine::Postgres => {
                self.to_bool()?.cmp(&other.to_bool()?)
            }
            (Collated(..) | Label(..), _) | (_, Collated(..) | Label(..)) => {
                self.to_number(engine)?.compare(other.to_number(engine)?)
            }
            _ => self.cmp(other),
        })
    }
}

impl Encode for Type {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Type::Boolean => out.variant(0, &[]),
            Type::Integer { bytes, is_unsigned } => out.variant(1, &[bytes, is_unsigned]),
            Type::Decimal(digits) => out.variant(2, &[digits]),
            Type::Text { length, is_fixed, collation } => out.variant(3, &[length, is_fixed, collation]),
            Type::Date => out.variant(4, &[]),
            Type::Timestamp { precision } => out.variant(5, &[precision]),
            Type::Enum(labels) => out.variant(6, &[labels]),
        }
    }
}
