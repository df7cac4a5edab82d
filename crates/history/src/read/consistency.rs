//! What the records of a file must have in common, so that none is read in another way than its neighbours.

use super::Problem;
use super::edn::Edn;
use super::event::Entry;
use super::time::{self, Time};
use crate::Span;
use faultline_text::Text;

#[derive(Default)]
pub(super) struct Consistency {
    pub has_keys: bool,
    first_without_key: Option<Span>,
    /// Of the latest event.
    time: Option<Time>,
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
        let time =
            time.filter(|_| !matches!(entry, Entry::Operation { .. })).and_then(|it| time::parse(&it.text()?).ok());
        if time.is_some() && time < std::mem::replace(&mut self.time, time) {
            let why = Text::new(
                "this event's time is before the previous one's, but events are read in the order of the file: sort them by \
                 time, or use --map to ignore that field",
                "这个事件的时间早于上一个事件，而事件是按文件中的顺序读取的：请按时间排序，或用 --map 忽略该字段",
            );
            return Err(Problem::at(event.span, why));
        }
        Ok(())
    }
}
