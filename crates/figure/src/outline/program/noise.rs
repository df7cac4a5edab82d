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
    pub(crate) fn is_distant(self, wave: &Wave) -> bool {
        self.run.len() > EVENTS_MAX && self.sent(wave.exchanges[0].request) + NEAR_EVENTS < self.decisive
    }

    /// Whether a wave is a component's routine, or is the second response to a duplicated request.
    pub fn is_idle(self, traffic: &Traffic, wave: &Wave) -> bool {
        wave.exchanges.iter().all(|it| self.is_second_response(traffic, it.request) || self.is_implied(it.request))
    }

    /// Whether a message changes nothing, and responds to a request whose first response has arrived on time.
    fn is_second_response(self, traffic: &Traffic, message: MessageIndex) -> bool {
        let Some(request) = self.parent(message) else { return false };
        self.is_of_call(message, request)
            && traffic.response(request).is_some_and(|first| !self.is_lost_or_late(first))
            && !self.ends(message).any(|end| self.assigns(end))
    }

    fn is_lost_or_late(self, message: MessageIndex) -> bool {
        self.is_lost(message) || is_late(self, message)
    }

    /// Whether a program's failure does not depend on a wave, and no fault hits it.
    pub(crate) fn is_unrelated(self, wave: &Wave) -> bool {
        if !self.is_own_program() {
            return false;
        }

        // A timer that sends a request has no other row for what it assigns.
        let sender = self.trigger_at_node(self.sent(wave.exchanges[0].request));
        if self.handled(sender).is_none() {
            if self.diagnosis.is_key(sender) {
                return false;
            }
            if let Some(reason) = &self.diagnosis.reason
                && !self.is_distant(wave)
                && self.changes(sender).iter().any(|change| reason.concerns(change))
            {
                return false;
            }
        }

        wave.messages().all(|it| !self.is_lost_or_late(it) && self.ends(it).all(|end| !self.is_in_slice(end)))
    }

    /// Whether a wave changes nothing and leads to nothing, and its sender tries again before the failure.
    pub(crate) fn is_poll(self, traffic: &Traffic, wave: &Wave) -> bool {
        self.recurs(wave.exchanges[0].request, self.last + 1) && wave.messages().all(|it| self.is_inert(traffic, it))
    }

    /// Whether a message arrives on time, changes nothing, and leads to nothing but its response.
    fn is_inert(self, traffic: &Traffic, message: MessageIndex) -> bool {
        if self.is_lost_or_late(message) {
            return false;
        }
        self.ends(message)
            .all(|end| !self.assigns(end) && self.sent_in(end..end + 1).all(|it| traffic.response(message) == Some(it)))
    }

    /// Whether a failing program calls the same method of the same node again before an event.
    pub(crate) fn recurs(self, request: MessageIndex, end: EventIndex) -> bool {
        let call = route(self.message(request));
        let mut later = self.sent_in(self.sent(request) + 1..end);
        self.violation().is_some() && later.any(|it| route(self.message(it)) == call)
    }

    /// Whether a timer deserves a row. The row of a request names what its sender assigns with it.
    pub(crate) fn is_notable_timer(self, event: EventIndex) -> bool {
        if let Some(request) = self.timed_out(event)
            && !self.is_in_slice(event)
        {
            return self.invariant_violation().is_none()
                && (self.is_lost_or_late(request)
                    || self.response_to(request).is_some_and(|it| self.is_lost_or_late(it)));
        }
        if self.is_timeout(event) || self.is_deliberate_wait(event) {
            return true;
        }

        let sending = self.synced(event).unwrap_or(event);
        if !self.sent_in(sending..sending + 1).is_empty() {
            return false;
        }
        self.diagnosis.is_key(event)
            || self.is_expiry(event)
            || (self.assigns(event) && self.tag(self.changes(event), event).is_some())
    }
}
