//! Arithmetic on numbers, dates and timestamps.

use super::{Arithmetic, Scope};
use crate::error::Error;
use crate::schema::Engine;
use crate::value::{DAY, Datum, Decimal, Type};
use faultline_text::say;

/// MySQL's `div_precision_increment`.
const EXTRA_DIGITS: u8 = 4;
/// What PostgreSQL gives a quotient between 1 and 10,000.
const QUOTIENT_SCALE: u8 = 16;

impl Arithmetic {
    /// Neither value is null.
    pub(super) fn apply(self, left: &Datum, right: &Datum, scope: &Scope) -> Result<Datum, Error> {
        let engine = scope.engine;
        if [left, right].iter().any(|it| matches!(it, Datum::Date(_) | Datum::Timestamp(_) | Datum::Duration(_))) {
            return self.on_times(left, right, engine).ok_or_else(|| right.misfit());
        }

        scope.check_numeric(left)?;
        scope.check_numeric(right)?;
        let one = left.to_number(engine)?;
        let other = right.to_number(engine)?;
        let is_integral = [(left, one), (right, other)]
            .iter()
            .all(|(it, number)| !matches!(it, Datum::Decimal(_)) && number.scale() == 0);
        let result = match self {
            Arithmetic::Add => one.aligned(other, i128::checked_add),
            Arithmetic::Subtract => one.aligned(other, i128::checked_sub),
            Arithmetic::Multiply => one.times(other),
            _ if other.units() == 0 && engine == Engine::InnoDb && !scope.is_strict => return Ok(Datum::Null),
            _ if other.units() == 0 => return Err(Error::DivisionByZero),
            Arithmetic::Remainder => one.aligned(other, i128::checked_rem),
            Arithmetic::Divide if engine == Engine::InnoDb => one.divided(other, one.scale() + EXTRA_DIGITS),
            Arithmetic::Divide if !is_integral => one.divided(other, one.scale().max(QUOTIENT_SCALE)),
            Arithmetic::Divide | Arithmetic::Quotient => one.quotient(other),
        };

        let result = result.ok_or_else(|| {
            Error::invalid(say!(
                "A number can have at most 38 digits. Use smaller values.",
                "数值最多 38 位。请使用更小的值。"
            ))
        })?;
        Ok(if is_integral { Datum::narrowed(result) } else { Datum::Decimal(result) })
    }

    fn on_times(self, left: &Datum, right: &Datum, engine: Engine) -> Option<Datum> {
        use Datum::{Date, Duration, Int, Timestamp};
        let combine = match self {
            Arithmetic::Add => i64::checked_add,
            Arithmetic::Subtract => i64::checked_sub,
            _ => return None,
        };
        let date = |days: &i32, more: i64| combine((*days).into(), more)?.try_into().ok().map(Date);

        match (left, right, engine) {
            (Duration(one), Duration(other), _) => combine(*one, *other).map(Duration),
            (Date(days), Duration(micros), Engine::InnoDb) if micros % DAY == 0 => date(days, micros / DAY),
            (_, Duration(micros), _) => combine(left.to_micros().ok()?, *micros).map(Timestamp),
            (Duration(_), ..) if self == Arithmetic::Add => self.on_times(right, left, engine),
            (.., Engine::InnoDb) => None,
            (Date(days), Int(more), _) => date(days, *more),
            _ if self == Arithmetic::Add => None,
            (Date(one), Date(other), _) => combine((*one).into(), (*other).into()).map(Int),
            _ => combine(left.to_micros().ok()?, right.to_micros().ok()?).map(Duration),
        }
    }
}

/// Applies a function to a number. An integer stays one.
pub(super) fn map_number(
    value: &Datum,
    engine: Engine,
    function: &dyn Fn(Decimal) -> Option<Decimal>,
) -> Result<Datum, Error> {
    let result = function(value.to_number(engine)?).ok_or_else(|| value.misfit())?;
    Ok(if matches!(value, Datum::Decimal(_)) { Datum::Decimal(result) } else { Datum::narrowed(result) })
}

/// Refuses a result of integers that needs more than a signed `BIGINT`. Only their types could tell whether it overflows.
pub(super) fn within_64_bits(result: Datum, operands: &[Datum]) -> Result<Datum, Error> {
    let is_wide = matches!(&result, Datum::Decimal(number) if number.scale() == 0);
    if is_wide && operands.iter().all(|it| matches!(it, Datum::Int(_))) { Err(result.misfit()) } else { Ok(result) }
}

/// Neither server rounds a string such as `'1.7'` in a cast.
pub(super) fn can_cast_to_integer(value: &Datum) -> bool {
    value.as_text().is_none_or(|text| text.trim().parse::<i128>().is_ok())
}

/// MySQL wraps a negative integer. Any other value out of range is refused: its type decides whether it is clamped.
pub(super) fn to_integer(value: &Datum, is_unsigned: bool) -> Result<Datum, Error> {
    let integer = match value {
        Datum::Int(number) if is_unsigned => Datum::number(&(*number as u64).to_string()),
        // An enum gives its position.
        Datum::Label(_, position) => Some(Datum::Int((*position).into())),
        _ if can_cast_to_integer(value) => {
            Type::Integer { bytes: 8, is_unsigned }.stored(Engine::InnoDb, value.clone()).ok()
        }
        _ => None,
    };
    integer.ok_or_else(|| value.misfit())
}
