//! The ID type, and its rounding in JavaScript.

use super::snowflake::IdFields;
use faultline_protocol::prelude::*;
use std::fmt;

/// An ID. All IDs in a run have the same variant, and compare numerically.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Id {
    /// A counter's value.
    Counted(u64),
    Snowflake(u64),
    /// The high and the low half of a UUID.
    Random(u64, u64),
}

impl Id {
    pub fn value(self) -> u128 {
        match self {
            Id::Counted(value) | Id::Snowflake(value) => value.into(),
            Id::Random(high, low) => u128::from(high) << 64 | u128::from(low),
        }
    }

    /// `id mod shards`.
    pub fn shard(self, shards: u32) -> u32 {
        (self.value() % u128::from(shards)) as u32
    }

    /// A short form: `7`, `11·1·0` (millisecond of the run, worker, sequence), `9f3a61c2…`.
    pub fn short(self) -> String {
        match self {
            Id::Counted(value) => value.to_string(),
            Id::Snowflake(value) => IdFields::of(value).to_string(),
            Id::Random(high, _) => format!("{:08x}…", high >> 32),
        }
    }

    /// The ID as JavaScript prints it after parsing it as a number. UUIDs are strings, so they are unchanged.
    pub(crate) fn through_javascript(self) -> Id {
        match self {
            Id::Counted(value) => Id::Counted(printed_as_double(value)),
            Id::Snowflake(value) => Id::Snowflake(printed_as_double(value)),
            Id::Random(..) => self,
        }
    }
}

/// The decimal with the fewest digits that reads back as the same double (ECMAScript, `Number::toString`).
fn printed_as_double(value: u64) -> u64 {
    let double = nearest_double(value);
    let rounded = |unit: u64| double.saturating_add(unit / 2) / unit * unit;
    let mut decimals = (0..19).rev().map(|zeros| rounded(10u64.pow(zeros)));
    decimals.find(|decimal| nearest_double(*decimal) == double).unwrap_or(value)
}

/// Rounds to 53 significant bits, ties to even (IEEE 754).
fn nearest_double(value: u64) -> u64 {
    const BITS: u32 = 53;
    let unit = 1 << (u64::BITS - value.leading_zeros()).saturating_sub(BITS);
    let below = value - value % unit;
    let rest = value % unit;
    let rounds_up = 2 * rest > unit || (2 * rest == unit && below / unit % 2 == 1);
    if rounds_up { below.saturating_add(unit) } else { below }
}

impl fmt::Display for Id {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Id::Counted(value) | Id::Snowflake(value) => value.fmt(formatter),
            Id::Random(high, low) => write!(formatter, "{high:016x}{low:016x}"),
        }
    }
}
