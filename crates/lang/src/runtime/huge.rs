//! A product, a power or a shift that is too large for 64 bits, as in the backoff `min(2 ** attempt, 60)`.
//!
//! All that is known of it is that it exceeds every ordinary number or duration. It can grow further, and be compared with those. Any
//! other use is the error of an overflow. That includes packing, so it never outlasts its event.

use super::exception::Outcome;
use super::heap::Heap;
use super::operators::overflow;
use super::value::Value;
use crate::bytecode::Binary;
use std::cmp::Ordering;

impl Value {
    #[inline]
    pub(super) fn is_huge(self) -> bool {
        matches!(self, Value::Huge { .. })
    }

    /// Refuses a huge value.
    #[inline]
    pub(super) fn bounded(self) -> Outcome<Value> {
        if self.is_huge() { Err(overflow()) } else { Ok(self) }
    }

    /// Whether a number or a duration is a duration, and how it compares with zero.
    fn unit_and_sign(self) -> Option<(bool, Ordering)> {
        match self {
            Value::Huge { is_duration } => Some((is_duration, Ordering::Greater)),
            Value::Duration(micros) => Some((true, micros.cmp(&0))),
            _ => self.int().map(|number| (false, number.cmp(&0))),
        }
    }
}

/// The result of an operator that has overflowed, or that has a huge operand.
#[cold]
pub(super) fn result(operator: Binary, left: Value, right: Value) -> Outcome<Value> {
    use Ordering::{Equal, Greater};

    let Some(((is_duration, sign), (is_other_duration, other_sign))) = left.unit_and_sign().zip(right.unit_and_sign())
    else {
        return Err(overflow());
    };
    let durations = u8::from(is_duration) + u8::from(is_other_duration);
    let huge = Value::Huge { is_duration: durations > 0 };
    match (operator, durations, sign, other_sign) {
        _ if left.is_unknown() || right.is_unknown() => Err(overflow()),
        (Binary::Multiply, 0 | 1, Greater, Greater) => Ok(huge),
        (Binary::Multiply, 0, Equal, _) | (Binary::Multiply, 0, _, Equal) => Ok(Value::Int(0)),
        (Binary::Multiply, 1, Equal, _) | (Binary::Multiply, 1, _, Equal) => Ok(Value::Duration(0)),
        (Binary::Power, 0, Greater, Greater) if left.int() == Some(1) => Ok(Value::Int(1)),
        (Binary::Power | Binary::ShiftLeft, 0, Greater, Greater) => Ok(huge),
        (Binary::Add, 0 | 2, Greater | Equal, Greater | Equal) if left.is_huge() || right.is_huge() => Ok(huge),
        _ => Err(overflow()),
    }
}

impl Heap<'_> {
    /// The order of two values of which at least one is huge.
    #[cold]
    pub(super) fn huge_order(&self, left: Value, right: Value) -> Outcome<Ordering> {
        let [unit, other_unit] =
            [left, right].map(|it| self.plain(it).unit_and_sign().map(|(is_duration, _)| is_duration));
        match left.is_huge().cmp(&right.is_huge()) {
            Ordering::Equal => Err(overflow()),
            _ if unit != other_unit => Err(self.mismatch(None, left, right)),
            order => Ok(order),
        }
    }
}
