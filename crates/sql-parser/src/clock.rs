//! The fixed clock that `NOW()` reads. The setup runs at noon, UTC.

use faultline_database::Datum;
use faultline_sql::Date;
use faultline_text::{Text, say};

use crate::document::{Document, Entry};
use crate::resolve::Place;
use crate::syntax::Lexemes;

/// The functions that return the current time or date.
pub(crate) const CLOCKS: &str = "now|current_timestamp|localtimestamp|sysdate|utc_timestamp|transaction_timestamp|\
    statement_timestamp|clock_timestamp|current_date|curdate|utc_date|unix_timestamp";

/// In microseconds.
pub(crate) const SECOND: i64 = 1_000_000;

#[derive(Clone, Copy)]
pub(crate) struct Clock {
    pub date: Date,
    /// How much later than the setup the sessions run, in microseconds.
    delay: i64,
}

impl Clock {
    /// Sessions run a second later, so that refreshing a timestamp changes the row and its index entries.
    pub fn on(date: Option<Date>) -> Clock {
        Clock { date: date.unwrap_or(Date::DEFAULT), delay: SECOND }
    }

    pub(crate) fn is_read_by(self, document: &Document) -> bool {
        document.setup.iter().chain(checked(document)).any(reads_clock)
    }

    /// The clock on which the sessions share the setup's second, if this is not that one and both read the time.
    /// Only a time with a fraction then tells them apart.
    pub(crate) fn shared_by(self, document: &Document) -> Option<Clock> {
        let is_stamped = document.setup.iter().any(|entry| reads_clock(entry) && entry.lexemes.include("ON UPDATE"));
        let is_compared = document.setup.iter().any(reads_clock) && (is_stamped || checked(document).any(reads_clock));
        (is_compared && self.delay == SECOND).then_some(Clock { delay: SECOND / 10, ..self })
    }

    pub(crate) fn unix_time(self, place: Place) -> i64 {
        self.microseconds(place) / SECOND
    }

    pub fn now(self, place: Place, has_fraction: bool) -> Datum {
        Datum::Timestamp(if has_fraction { self.microseconds(place) } else { self.unix_time(place) * SECOND })
    }

    pub(crate) fn assumption(self) -> Text {
        let date = self.date;
        say!(
            "The clock is fixed: {date} 12:00:00 UTC in the setup and in defaults, and at most one second later in the sessions.",
            "时钟是固定的：初始化部分和默认值取 {date} 12:00:00 UTC，会话中的时间最多晚一秒。"
        )
    }

    fn microseconds(self, place: Place) -> i64 {
        self.date.noon() * SECOND + if matches!(place, Place::Session | Place::Assertion) { self.delay } else { 0 }
    }
}

fn checked(document: &Document) -> impl Iterator<Item = &Entry> {
    document.sessions.iter().chain(&document.assertions).flat_map(|section| &section.entries)
}

fn reads_clock(entry: &Entry) -> bool {
    entry.lexemes.include(CLOCKS)
}
