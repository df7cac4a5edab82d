//! Snowflake: 41 bits of milliseconds since an epoch, 10 bits of worker, 12 bits of sequence within the millisecond.

use super::settings::{Mistake, Settings, Strategy};
use faultline_protocol::prelude::*;
use std::fmt;

const SEQUENCE_BITS: u32 = 12;
const WORKER_BITS: u32 = 10;
/// How many IDs a worker has for each millisecond.
pub const SEQUENCES: u32 = 1 << SEQUENCE_BITS;
/// Twitter's and Leaf's epoch in Unix milliseconds: 4 November 2010.
pub const EPOCH: u64 = 1_288_834_974_657;
/// When every run begins, in milliseconds since that epoch: 1 January 2025.
const RUN_START: u64 = 1_735_689_600_000 - EPOCH;
/// The largest rollback that Leaf waits out, in milliseconds.
const LEAF_WAITS_UP_TO: u64 = 5;
/// Leaf begins each millisecond at a random sequence below this.
const LEAF_STARTS_BELOW: u32 = 100;

/// A reading of a wall clock in milliseconds since the epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Millisecond(pub u64);

impl Millisecond {
    pub fn of(wall: WallTime) -> Millisecond {
        Millisecond(RUN_START.saturating_add_signed(wall.as_micros().div_euclid(1_000)))
    }

    /// The wall-clock time at which this millisecond ends.
    pub fn end(self) -> WallTime {
        WallTime::from_micros((self.of_run() + 1) * 1_000)
    }

    /// Zero if `earlier` is later.
    pub fn since(self, earlier: Millisecond) -> Span {
        Span::millis(self.0.saturating_sub(earlier.0))
    }

    fn of_run(self) -> i64 {
        self.0 as i64 - RUN_START as i64
    }
}

/// Formats relative to the run's start, like all displayed times.
impl fmt::Display for Millisecond {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.of_run().fmt(formatter)
    }
}

/// The fields of a Snowflake ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct IdFields {
    pub time: Millisecond,
    pub worker: u32,
    pub sequence: u32,
}

impl IdFields {
    pub fn of(id: u64) -> IdFields {
        IdFields {
            time: Millisecond(id >> (WORKER_BITS + SEQUENCE_BITS)),
            worker: (id >> SEQUENCE_BITS) as u32 % (1 << WORKER_BITS),
            sequence: id as u32 % SEQUENCES,
        }
    }

    pub fn id(self) -> u64 {
        (self.time.0 << WORKER_BITS | u64::from(self.worker)) << SEQUENCE_BITS | u64::from(self.sequence)
    }
}

impl fmt::Display for IdFields {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}·{}·{}", self.time, self.worker, self.sequence)
    }
}

/// The result of one clock reading.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    Id(IdFields),
    /// Reject: the clock is this far behind the last timestamp.
    Refuse(Span),
    /// Sleep this long, then read the clock again.
    Sleep(Span),
    /// The sequence is exhausted: wait until this millisecond ends.
    Outwait(Millisecond),
}

/// The state of a blocked call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
enum Call {
    Begins,
    HasSlept,
    Outwaits,
}

/// One worker's volatile state.
#[derive(Clone, Serialize)]
pub struct Snowflake {
    #[serde(skip)]
    settings: Settings,
    last: IdFields,
    call: Call,
}

impl Snowflake {
    /// A worker that treats all timestamps up to and including `used` as exhausted.
    pub fn new(settings: Settings, worker: u32, used: Millisecond) -> Snowflake {
        Snowflake {
            settings,
            last: IdFields { time: used, worker, sequence: settings.sequences - 1 },
            call: Call::Begins,
        }
    }

    pub(super) fn worker(&self) -> u32 {
        self.last.worker
    }

    /// Resumes the blocked call, or starts a new one. `draw` is 64 random bits.
    pub fn next(&mut self, now: Millisecond, draw: u64) -> Next {
        let call = std::mem::replace(&mut self.call, Call::Begins);
        let Settings { strategy, sequences, mistake, .. } = self.settings;
        if now > self.last.time {
            let starts_below = if strategy == Strategy::Leaf { LEAF_STARTS_BELOW.min(sequences) } else { 1 };
            self.last = IdFields { time: now, sequence: (draw % u64::from(starts_below)) as u32, ..self.last };
            return Next::Id(self.last);
        }
        if now < self.last.time && call != Call::Outwaits {
            return self.on_rollback(self.last.time.since(now), call);
        }
        let sequence = (self.last.sequence + 1) % sequences;
        if sequence == 0 && mistake != Mistake::WrapAround {
            self.call = Call::Outwaits;
            return Next::Outwait(self.last.time);
        }
        self.last.sequence = sequence;
        Next::Id(self.last)
    }

    fn on_rollback(&mut self, by: Span, call: Call) -> Next {
        if self.settings.strategy == Strategy::Leaf && by <= Span::millis(LEAF_WAITS_UP_TO) && call == Call::Begins {
            self.call = Call::HasSlept;
            return Next::Sleep(by.times(2));
        }
        if self.settings.mistake == Mistake::ResetSequence {
            self.last.sequence = 0;
        }
        Next::Refuse(by)
    }
}
