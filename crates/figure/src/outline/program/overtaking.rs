//! A delayed or duplicated request that takes effect after a newer one.

use crate::outline::Source;
use crate::outline::order::{Item, Part, is_late};
use faultline_explanation::{FieldChange, Recorded};
use faultline_sim::trace::{EventIndex, MessageIndex};

pub struct Overtaking {
    /// The newer request, and its step.
    pub newer: MessageIndex,
    pub step: usize,
    /// Whether it destroys what the newer request wrote.
    pub undoes: bool,
}

impl Source<'_> {
    /// Of the delivery at `end`. The newer request is the latest in `steps` whose write it destroys, or else the latest.
    pub fn overtaking(self, steps: &[&Part], message: MessageIndex, end: EventIndex) -> Option<Overtaking> {
        let is_stale = is_late(self, message) || self.ends(message).next() != Some(end);
        if !is_stale || !self.applies(message, end) {
            return None;
        }

        let receiver = self.message(message).name.to;
        let departure = steps.iter().position(|part| part.items.contains(&Item::Send(message)))?;
        let mut replaced = self.changes(end);
        replaced.retain(|change| self.replaces(end, change) && self.is_shown(change, end));
        let mut found: Option<Overtaking> = None;

        for (part, step) in steps.iter().zip(1..).skip(departure + 1) {
            for item in &part.items {
                let Item::End(newer, arrival) = *item else { continue };
                let is_newer = self.sent(newer) > self.sent(message) && arrival < end;
                if !is_newer
                    || self.message(newer).name.to != receiver
                    || !self.is_request(newer)
                    || self.is_lost(newer)
                {
                    continue;
                }

                let is_repeat = self.full_label(newer) == self.full_label(message);
                let undoes = !is_repeat
                    && self.changes(arrival).iter().any(|own| replaced.iter().any(|it| it.place.overlaps(&own.place)));
                if undoes || found.as_ref().is_none_or(|it| !it.undoes) {
                    found = Some(Overtaking { newer, step, undoes });
                }
            }
        }
        found
    }

    /// An increment or an append builds on a value. A removal, a state or a number that the message carries replaces it.
    fn replaces(self, end: EventIndex, change: &FieldChange) -> bool {
        match &change.after {
            Some(Recorded::List(_) | Recorded::Set(_)) => !change.removed().is_empty(),
            Some(number @ Recorded::Int(_)) => self.carries(end, number),
            _ => change.before.is_some(),
        }
    }
}
