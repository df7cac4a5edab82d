//! A position of the playhead: `12ms`, or `12ms*2` for the second of several events at that instant.

use crate::notation::ordinal;
use faultline_link::parsing::{InputSlice, ParseError, Read};
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, Trace};
use std::fmt;
use std::num::NonZeroU32;
use std::str::FromStr;

/// The value of a link's `t`. Unlike an event's index, it still means something in an edited run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    pub instant: Instant,
    /// Which event at that instant. Without it, they have all happened.
    ordinal: Option<NonZeroU32>,
}

impl Position {
    /// Just after an event. The last one at its instant needs no ordinal.
    pub fn of(trace: &Trace, event: EventIndex) -> Position {
        let instant = trace.event(event).at;
        if trace.event_at(instant) == event {
            return instant.into();
        }
        Position { instant, ordinal: NonZeroU32::new(event - events_before(trace, instant) + 1) }
    }

    /// The event that it names. If the instant has fewer events, it is the last one up to that instant.
    pub fn event(self, trace: &Trace) -> EventIndex {
        let last = trace.event_at(self.instant);
        match self.ordinal {
            Some(ordinal) => events_before(trace, self.instant).saturating_add(ordinal.get() - 1).min(last),
            None => last,
        }
    }

    /// The latest instant that is wholly in the past. A search that starts after it misses nothing that is still to come.
    pub fn last_complete_instant(self) -> Option<Instant> {
        match self.ordinal {
            Some(_) => self.instant.as_micros().checked_sub(1).map(Instant::from_micros),
            None => Some(self.instant),
        }
    }

    pub fn read(value: InputSlice) -> Read<Position> {
        let (time, number) = ordinal(value)?;
        // `*1` is the first event, and no ordinal the last.
        let has_ordinal = time.text() != value.text();
        Ok(Position { instant: time.time()?, ordinal: NonZeroU32::new(number).filter(|_| has_ordinal) })
    }
}

fn events_before(trace: &Trace, instant: Instant) -> EventIndex {
    trace.events.partition_point(|step| trace.steps[*step as usize].at < instant) as EventIndex
}

impl From<Instant> for Position {
    fn from(instant: Instant) -> Position {
        Position { instant, ordinal: None }
    }
}

impl FromStr for Position {
    type Err = Box<ParseError>;

    fn from_str(text: &str) -> Read<Position> {
        Position::read(InputSlice::of(text))
    }
}

impl fmt::Display for Position {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.ordinal {
            Some(ordinal) => write!(formatter, "{}*{ordinal}", self.instant),
            None => write!(formatter, "{}", self.instant),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::scenario;
    use crate::run::Run;

    fn position(text: &str) -> Position {
        text.parse().expect(text)
    }

    #[test]
    fn every_event_has_a_position_that_leads_back_to_it() {
        let run = Run::of(scenario("1/errand?workers=3&crash=a@after:ask.1:w2"));
        for event in 0..run.len() {
            let text = Position::of(&run.trace, event).to_string();
            assert_eq!(position(&text).event(&run.trace), event, "{text}");
        }
        assert_eq!(Position::of(&run.trace, 1).to_string(), "0ms*2");
    }

    #[test]
    fn without_such_an_event_it_is_the_last_one_up_to_its_instant() {
        let trace = Run::of(scenario("1/errand")).trace;
        let last_start = trace.event_at(Instant::START);
        assert!(last_start > 0);
        for text in ["0ms", "0ms*4294967295", "1us", "1us*1"] {
            assert_eq!(position(text).event(&trace), last_start, "{text}");
        }
    }

    #[test]
    fn an_instant_with_events_to_come_is_not_complete() {
        let micros = |text| position(text).last_complete_instant().map(Instant::as_micros);
        assert_eq!(["2ms", "2ms*1", "0ms*1"].map(micros), [Some(2_000), Some(1_999), None]);
    }

    #[test]
    fn an_ordinal_counts_from_one() {
        for invalid in ["2ms*0", "2ms*", "2ms*x", "*2", "2ms*1*2"] {
            assert!(invalid.parse::<Position>().is_err(), "{invalid}");
        }
    }
}
