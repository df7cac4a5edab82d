//! The messages and timers of a program that tell nothing about its run.

use super::diagnosis::EVENTS_MAX;
use crate::outline::Source;
use crate::outline::exchanges::{Traffic, Wave, route};
use crate::outline::order::is_late;
use faultline_sim::trace::{EventIndex, MessageIndex};

/// In a run that is too long to trace, only this many events before the failure are examined.
const NEAR_EVENTS: EventIndex = 300;

impl Source<'_> {
    /// Whether a wave is so early in a long run that its effects are not worth a replay.
    pub fn is_distant(self, wave: &Wave) -> bool {
        self.run.len() > EVENTS_MAX && self.sent(wave.exchanges[0].request) + NEAR_EVENTS < self.decisive
    }

    /// Whether a wave is a component's routine, or is the second response to a duplicated request.
    pub fn is_idle(self, traffic: &Traffic, wave: &Wave) -> bool {
        let is_idle = |message: MessageIndex| {
            let is_answered =
                |request| traffic.response(request).is_some_and(|first| !self.is_lost(first) && !is_late(self, first));
            let is_second = self.parent(message).is_some_and(|it| self.is_of_call(message, it) && is_answered(it))
                && !self.ends(message).any(|end| self.assigns(end));

            is_second || self.is_implied(message)
        };
        wave.exchanges.iter().all(|it| is_idle(it.request))
    }

    /// Whether a program's failure does not depend on a wave, and no fault hits it.
    pub fn is_unrelated(self, wave: &Wave) -> bool {
        let sender = self.trigger_at_node(self.sent(wave.exchanges[0].request));

        // A timer that sends a request has no other row for what it assigns.
        let reason = self.diagnosis.reason.as_ref().filter(|_| !self.is_distant(wave));
        let is_quoted =
            || reason.is_some_and(|reason| self.changes(sender).iter().any(|change| reason.concerns(change)));
        let is_key = self.handled(sender).is_none() && (self.diagnosis.is_key(sender) || is_quoted());
        self.is_own_program()
            && !is_key
            && wave
                .messages()
                .all(|it| !self.is_lost(it) && !is_late(self, it) && self.ends(it).all(|end| !self.is_in_slice(end)))
    }

    /// Whether a wave changes nothing and leads to nothing, and its sender tries again before the failure.
    pub fn is_poll(self, traffic: &Traffic, wave: &Wave) -> bool {
        let is_inert = |message: MessageIndex| {
            let leads_on = |end| self.sent_in(end..end + 1).any(|it| traffic.response(message) != Some(it));
            !self.is_lost(message)
                && !is_late(self, message)
                && !self.ends(message).any(|end| self.assigns(end) || leads_on(end))
        };
        self.recurs(wave.exchanges[0].request, self.last + 1) && wave.messages().all(is_inert)
    }

    /// Whether a failing program calls the same method of the same node again before an event.
    pub fn recurs(self, request: MessageIndex, end: EventIndex) -> bool {
        let call = |index| route(self.message(index));
        let mut later = self.sent_in(self.sent(request) + 1..end);
        self.violation().is_some() && later.any(|it| call(it) == call(request))
    }

    /// Whether a timer deserves a row. The row of a request names what its sender assigns with it.
    pub fn is_notable_timer(self, event: EventIndex) -> bool {
        let sending = self.synced(event).unwrap_or(event);
        let sends = !self.sent_in(sending..sending + 1).is_empty();
        let is_key = self.diagnosis.is_key(event);
        let has_tag =
            || self.is_expiry(event) || (self.assigns(event) && self.tag(self.changes(event), event).is_some());

        match self.timed_out(event) {
            Some(request) if !self.is_in_slice(event) => {
                let is_hit = |message| self.is_lost(message) || is_late(self, message);
                self.invariant_violation().is_none()
                    && (is_hit(request) || self.response_to(request).is_some_and(is_hit))
            }
            _ => self.is_timeout(event) || self.is_deliberate_wait(event) || (!sends && (is_key || has_tag())),
        }
    }
}
