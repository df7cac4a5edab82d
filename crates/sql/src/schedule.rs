//! The schedule of one run, and its text in the option `order` (`docs/reference/links.md`).

use crate::SESSIONS_MAX;
use serde::{Deserialize, Serialize};
use std::fmt;

/// A move of the server, or of the session at this position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Move {
    /// `a`: sends its next statement, as if typed. Everything then runs until it finishes or waits.
    Statement(usize),
    /// `A`: starts or continues a statement, up to the next point at which another session can overtake it.
    Step(usize),
    /// `ta`: PostgreSQL's `deadlock_timeout` expires, and makes it the victim.
    DeadlockTimeout(usize),
    /// `xa`: its connection breaks.
    Disconnect(usize),
    /// `ia`: it decides to go on with its transaction after MySQL's duplicate-key error.
    IgnoreError(usize),
    /// `ma`: PostgreSQL plans its next statement as a bitmap scan.
    BitmapScan(usize),
    /// `sa`: the same for a sequential scan.
    SequentialScan(usize),
    /// `p`: InnoDB's purge removes every deleted record that it may.
    Purge,
    /// `p1`: it removes only those of one row, which counts from 0.
    PurgeRow(usize),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Schedule(pub Vec<Move>);

impl Move {
    pub fn session(self) -> Option<usize> {
        match self {
            Move::Statement(session)
            | Move::Step(session)
            | Move::DeadlockTimeout(session)
            | Move::Disconnect(session)
            | Move::IgnoreError(session)
            | Move::BitmapScan(session)
            | Move::SequentialScan(session) => Some(session),
            Move::Purge | Move::PurgeRow(_) => None,
        }
    }
}

impl Schedule {
    pub(crate) fn parse(text: &str) -> Option<Schedule> {
        let session = |letter: u8| letter.checked_sub(b'a').map(usize::from).filter(|it| *it < SESSIONS_MAX);
        let mut letters = text.bytes().peekable();
        let mut moves = Vec::new();
        while let Some(letter) = letters.next() {
            moves.push(match letter {
                b't' => Move::DeadlockTimeout(session(letters.next()?)?),
                b'i' => Move::IgnoreError(session(letters.next()?)?),
                b'x' => Move::Disconnect(session(letters.next()?)?),
                b'm' => Move::BitmapScan(session(letters.next()?)?),
                b's' => Move::SequentialScan(session(letters.next()?)?),
                b'p' => {
                    letters.next_if(u8::is_ascii_digit).map_or(Move::Purge, |row| Move::PurgeRow((row - b'0').into()))
                }
                b'A'..=b'Z' => Move::Step(session(letter.to_ascii_lowercase())?),
                _ => Move::Statement(session(letter)?),
            });
        }
        Some(Schedule(moves))
    }
}

impl fmt::Display for Move {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let letter = self.session().and_then(|session| ('a'..='z').nth(session)).unwrap_or('?');
        match self {
            Move::Statement(_) => write!(out, "{letter}"),
            Move::Step(_) => write!(out, "{}", letter.to_ascii_uppercase()),
            Move::DeadlockTimeout(_) => write!(out, "t{letter}"),
            Move::IgnoreError(_) => write!(out, "i{letter}"),
            Move::Disconnect(_) => write!(out, "x{letter}"),
            Move::BitmapScan(_) => write!(out, "m{letter}"),
            Move::SequentialScan(_) => write!(out, "s{letter}"),
            Move::Purge => write!(out, "p"),
            Move::PurgeRow(row) => write!(out, "p{row}"),
        }
    }
}

impl fmt::Display for Schedule {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|it| it.fmt(out))
    }
}
