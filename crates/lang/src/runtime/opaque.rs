//! Values of which a proof knows less than a run does.
//!
//! - An *unknown time* stands for any clock reading, and an unknown duration for any difference of two. Each comparison with
//!   one is a guess, so some sequence of guesses takes the path of every real run.
//! - A *reused ID* stands for a result of `unique()` that is no longer stored anywhere. That is exact as long as the program
//!   only copies its IDs, joins them to other text and tests them for equality.

use super::heap::Heap;
use super::value::Value;
use crate::bytecode::Binary;
use crate::limits;
use faultline_database::{Guesses, UNKNOWN_MICROS};
use std::cmp::Ordering;

/// A private-use character. It starts a reused ID, and is followed by one letter for its node and one for its number.
pub const ID_MARK: &str = "\u{10fffd}";
/// How many IDs of one node can be in use at once.
pub(crate) const IDS_MAX: u8 = 8;
const FIRST_LETTER: u8 = b'a';

pub(crate) fn reused_id(node: u8, number: u8) -> String {
    format!("{ID_MARK}{}{}", char::from(FIRST_LETTER + node), char::from(FIRST_LETTER + number))
}

/// The reused IDs in an encoded state or message: for each node, a byte with one bit for each number.
pub(crate) fn reused_ids_in(bytes: &[u8]) -> u128 {
    take_reused_ids(&mut bytes.to_vec()).into_iter().fold(0, |ids, bit| ids | 1 << bit)
}

/// Erases their numbers, and returns the bit of each in the order in which they occur.
pub fn take_reused_ids(bytes: &mut [u8]) -> Vec<u8> {
    let mut bits = Vec::new();
    for start in 0..bytes.len() {
        let Some([node, number, ..]) = bytes[start..].strip_prefix(ID_MARK.as_bytes()) else { continue };
        let node = node.wrapping_sub(FIRST_LETTER);
        let number = number.wrapping_sub(FIRST_LETTER);
        if usize::from(node) < limits::NODES && number < IDS_MAX {
            bits.push(node * IDS_MAX + number);
            bytes[start + ID_MARK.len() + 1] = FIRST_LETTER;
        }
    }
    bits
}

impl Value {
    pub(super) fn is_unknown(self) -> bool {
        matches!(self, Value::Time(UNKNOWN_MICROS) | Value::Duration(UNKNOWN_MICROS))
    }

    fn is_time_or_duration(self) -> bool {
        matches!(self, Value::Time(_) | Value::Duration(_))
    }
}

impl Heap<'_> {
    /// The result of an operator with an unknown operand, if it can be unknown too.
    pub(super) fn unknown_result(&self, operator: Binary, left: Value, right: Value) -> Option<Value> {
        use Binary::{Add, Subtract};
        use Value::{Duration, Time};

        match (operator, left, right) {
            (Add | Subtract, Time(UNKNOWN_MICROS), Duration(_)) | (Add, Duration(_), Time(UNKNOWN_MICROS)) => {
                Some(Time(UNKNOWN_MICROS))
            }
            (Subtract, Time(_), Time(_)) | (Add | Subtract, Duration(_), Duration(_)) => Some(Duration(UNKNOWN_MICROS)),
            _ => {
                self.use_unknown();
                None
            }
        }
    }

    /// Notes that a result depends on an unknown time, in a way that no guess covers.
    pub(super) fn use_unknown(&self) {
        self.use_times(Value::Time(UNKNOWN_MICROS), Value::Time(UNKNOWN_MICROS));
    }

    /// `None` unless one of the two is unknown and the other can be compared with it.
    pub(super) fn guess_equality(&self, left: Value, right: Value) -> Option<bool> {
        if !self.compares_unknown(left, right) {
            return None;
        }

        // A time never equals a duration.
        let is_same_type = std::mem::discriminant(&left) == std::mem::discriminant(&right);
        Some(is_same_type && self.guess())
    }

    /// Likewise.
    pub(super) fn guess_order(&self, left: Value, right: Value) -> Option<Ordering> {
        if !self.compares_unknown(left, right) {
            None
        } else if self.guess() {
            Some(Ordering::Less)
        } else if self.guess() {
            Some(Ordering::Equal)
        } else {
            Some(Ordering::Greater)
        }
    }

    fn compares_unknown(&self, left: Value, right: Value) -> bool {
        (left.is_unknown() && right.is_time_or_duration()) || (right.is_unknown() && left.is_time_or_duration())
    }

    /// A property has no guesses: it must hold whatever the time.
    pub(super) fn guess(&self) -> bool {
        let Some(guesses) = &self.guesses else {
            self.use_unknown();
            return false;
        };
        self.guessed_line.set(self.line);
        Guesses::time(guesses)
    }

    /// Notes that a result depends on the letters of this text.
    #[inline]
    pub(super) fn inspect(&self, text: &str) {
        if let Some(has_inspected_id) = self.has_inspected_id
            && text.contains(ID_MARK)
        {
            has_inspected_id.store(true, std::sync::atomic::Ordering::Relaxed);
        }
    }
}
