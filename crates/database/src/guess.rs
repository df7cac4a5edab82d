//! What a proof does not know, and so tries both ways: the order of clock readings, the locks of transactions that it has
//! rolled back early, and the options of what is unspecified.
//!
//! The caller fixes the outcomes before an event, learns how many the event has used, and repeats it with the others.

use crate::value::Datum;
use std::cell::Cell;

/// The microseconds of a time or a duration that could have any value. It is over 30,000 years, and no round number.
pub const UNKNOWN_MICROS: i64 = (1 << 60) + 1_234_567;

/// The guesses of one event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Guesses {
    /// One bit for each, from the lowest. Any further guess is false.
    pub outcomes: u32,
    pub count: u8,
    /// Whether one of them was about a time.
    pub compares_time: bool,
    /// Whether transactions that the database does not have may hold any lock.
    pub has_hidden_transactions: bool,
}

impl Guesses {
    /// Whether a comparison with an unknown time is true.
    pub fn time(cell: &Cell<Guesses>) -> bool {
        cell.set(Guesses { compares_time: true, ..cell.get() });
        Guesses::take(cell)
    }

    /// Any number below this one.
    pub fn below(cell: &Cell<Guesses>, mut end: u64) -> u64 {
        let mut start: u64 = 0;
        while end - start > 1 {
            let middle = start.midpoint(end);
            if Guesses::take(cell) { start = middle } else { end = middle }
        }
        start
    }

    /// Whether a hidden transaction is in a statement's way.
    pub(crate) fn conflict(cell: Option<&Cell<Guesses>>) -> bool {
        cell.is_some_and(|cell| cell.get().has_hidden_transactions && Guesses::take(cell))
    }

    fn take(cell: &Cell<Guesses>) -> bool {
        let guesses = cell.get();
        cell.set(Guesses { count: guesses.count.saturating_add(1), ..guesses });
        guesses.outcomes.checked_shr(guesses.count.into()).is_some_and(|rest| rest & 1 == 1)
    }
}

impl Datum {
    pub(crate) fn has_unknown_time(&self) -> bool {
        self.contains(&|part| matches!(part, Datum::Time(UNKNOWN_MICROS) | Datum::Duration(UNKNOWN_MICROS)))
    }

    /// Whether it, or any value in it, is a wanted one.
    pub fn contains(&self, is_wanted: &dyn Fn(&Datum) -> bool) -> bool {
        match self {
            Datum::Columns(columns) => {
                columns.iter().any(|(name, value)| name.contains(is_wanted) || value.contains(is_wanted))
            }
            Datum::Opaque(opaque) => opaque.parts.iter().any(|part| part.contains(is_wanted)),
            _ => is_wanted(self),
        }
    }
}
