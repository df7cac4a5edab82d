//! Exact decimal numbers of up to 38 digits. An operation returns `None` if its result has more.

use std::cmp::Ordering;
use std::fmt;

/// MySQL's limit.
const SCALE_MAX: u8 = 30;

#[derive(Clone, Copy, Debug)]
pub struct Decimal {
    /// An `i128`, whose alignment would make every value larger.
    units: [u8; 16],
    /// The number of digits after the point.
    scale: u8,
}

fn power(exponent: u8) -> Option<i128> {
    10_i128.checked_pow(exponent.into())
}

/// Rounds half away from zero.
fn divide(dividend: i128, divisor: i128) -> Option<i128> {
    let is_rounded_up = dividend.checked_rem(divisor)?.unsigned_abs() >= divisor.unsigned_abs().div_ceil(2);
    Some(dividend / divisor + i128::from(is_rounded_up) * dividend.signum() * divisor.signum())
}

impl From<i64> for Decimal {
    fn from(number: i64) -> Decimal {
        Decimal::new(number.into(), 0)
    }
}

impl Decimal {
    fn new(units: i128, scale: u8) -> Decimal {
        Decimal { units: units.to_le_bytes(), scale }
    }

    /// `-12.50` or `1e3`
    pub(crate) fn parse(text: &str) -> Option<Decimal> {
        let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        let units = [whole, fraction].concat().parse().ok().filter(|_| !fraction.starts_with(['+', '-']))?;
        Decimal::scaled(units, fraction.len() as i64 - i64::from(exponent.parse::<i16>().ok()?))
    }

    /// For a scale that may be negative, or too large.
    fn scaled(units: i128, scale: i64) -> Option<Decimal> {
        let kept = scale.clamp(0, SCALE_MAX.into());
        Some(Decimal::new(shift(units, kept - scale)?, kept as u8))
    }

    pub(crate) fn units(self) -> i128 {
        i128::from_le_bytes(self.units)
    }

    pub(crate) fn scale(self) -> u8 {
        self.scale
    }

    /// To this many digits after the point, or before it if the number is negative.
    pub(crate) fn rounded(self, digits: i8) -> Option<Decimal> {
        Decimal::scaled(shift(self.units(), i64::from(digits) - i64::from(self.scale))?, digits.into())
    }

    pub(crate) fn has_at_most(self, digits: u8) -> bool {
        power(digits).is_none_or(|limit| self.units().unsigned_abs() < limit.unsigned_abs())
    }

    /// Its floor, and the rest in units of the largest scale.
    fn split(self) -> (i128, i128) {
        let one = 10_i128.pow(self.scale.into());
        (self.units().div_euclid(one), self.units().rem_euclid(one) * 10_i128.pow((SCALE_MAX - self.scale).into()))
    }

    pub(crate) fn floor(self) -> Decimal {
        Decimal::new(self.split().0, 0)
    }

    pub(crate) fn ceiling(self) -> Decimal {
        let (floor, rest) = self.split();
        Decimal::new(floor + rest.signum(), 0)
    }

    pub(crate) fn compare(self, other: Decimal) -> Ordering {
        self.split().cmp(&other.split())
    }

    /// Applies an operation to the units of both, at the larger scale.
    pub(crate) fn aligned(self, other: Decimal, operation: fn(i128, i128) -> Option<i128>) -> Option<Decimal> {
        let scale = self.scale.max(other.scale);
        let units = |it: Decimal| shift(it.units(), (scale - it.scale).into());
        Some(Decimal::new(operation(units(self)?, units(other)?)?, scale))
    }

    pub(crate) fn times(self, other: Decimal) -> Option<Decimal> {
        Decimal::scaled(self.units().checked_mul(other.units())?, (self.scale + other.scale).into())
    }

    /// Rounds towards zero, to an integer.
    pub(crate) fn quotient(self, other: Decimal) -> Option<Decimal> {
        Some(Decimal::new(self.aligned(other, i128::checked_div)?.units(), 0))
    }

    pub(crate) fn divided(self, other: Decimal, scale: u8) -> Option<Decimal> {
        let dividend = shift(self.units(), i64::from(scale + other.scale) - i64::from(self.scale))?;
        Decimal::scaled(divide(dividend, other.units())?, scale.into())
    }
}

/// Multiplies by a power of ten.
fn shift(units: i128, exponent: i64) -> Option<i128> {
    let factor = power(exponent.unsigned_abs().try_into().ok()?)?;
    if exponent < 0 { divide(units, factor) } else { units.checked_mul(factor) }
}

impl fmt::Display for Decimal {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let scale = usize::from(self.scale);
        let digits = format!("{:01$}", self.units().unsigned_abs(), scale + 1);
        let (whole, fraction) = digits.split_at(digits.len() - scale);
        let sign = if self.units() < 0 { "-" } else { "" };
        write!(out, "{sign}{whole}{}{fraction}", if scale == 0 { "" } else { "." })
    }
}
