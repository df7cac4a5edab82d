//! What the records of a file must have in common, so that none is read in another way than its neighbours.

use super::Problem;
use super::days::{self, Row};
use super::edn::Edn;
use super::event::Entry;
use super::time::{self, Clock, Time};
use crate::{Span, Value};
use faultline_text::Text;

#[derive(Default)]
pub(super) struct Consistency {
    pub has_keys: bool,
    first_without_key: Option<Span>,
    /// Of the latest event.
    time: Option<Time>,
    clock: Option<Clock>,
    /// The events that have times of day.
    events: Vec<Row>,
}

impl Consistency {
    /// `time` is the one that an event records, if any.
    pub fn check(&mut self, entry: &Entry, time: Option<Edn>) -> Result<(), Problem> {
        let (Entry::Invocation { event, .. }
        | Entry::Completion { event, .. }
        | Entry::Operation { invocation: event, .. }) = entry
        else {
            return Ok(());
        };
        if !event.is_jepsen && !matches!(entry, Entry::Completion { .. }) {
            self.has_keys |= event.key.is_some();
            self.first_without_key = self.first_without_key.or(event.key.is_none().then_some(event.span));
        }
        if let Some(span) = self.first_without_key.filter(|_| self.has_keys) {
            let why = Text::new(
                "this operation has no key, but others have one: give a key to all of them, or to none",
                "这个操作没有 key，其他操作却有：请全部给出，或全部省略",
            );
            return Err(Problem::at(span, why));
        }

        if let Entry::Operation { clock, .. } = entry {
            return self.check_clock(*clock, event.span);
        }
        let Some((time, clock)) = time.and_then(|it| time::parse(&it.text()?).ok()) else { return Ok(()) };
        self.check_clock(clock, event.span)?;
        if clock == Clock::OfDay {
            // The file gives the order of all events, as if they were one client's.
            self.events.push(Row { span: event.span, client: Value::NIL, key: Value::NIL, start: time, end: None });
            return Ok(());
        }
        self.check_order(time, event.span)
    }

    pub fn has_times_of_day(&self) -> bool {
        self.clock == Some(Clock::OfDay)
    }

    /// Checks the order of the events that have times of day, whose days are known only at the end.
    pub fn finish(&mut self) -> Result<(), Problem> {
        let events = std::mem::take(&mut self.events);
        for (event, offset) in events.iter().zip(days::of(&events)?.offsets) {
            self.check_order(event.start + offset, event.span)?;
        }
        Ok(())
    }

    fn check_clock(&mut self, clock: Clock, span: Span) -> Result<(), Problem> {
        if *self.clock.get_or_insert(clock) == clock { Ok(()) } else { Err(Problem::at(span, time::MIXED_CLOCKS)) }
    }

    fn check_order(&mut self, time: Time, span: Span) -> Result<(), Problem> {
        if self.time.replace(time) > Some(time) {
            let why = Text::new(
                "this event's time is before the previous one's, but events are read in the order of the file: sort them by \
                 time, or use --map to ignore that field",
                "这个事件的时间早于上一个事件，而事件是按文件中的顺序读取的：请按时间排序，或用 --map 忽略该字段",
            );
            return Err(Problem::at(span, why));
        }
        Ok(())
    }
}
