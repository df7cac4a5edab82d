//! Which call a timeout belongs to, and which requests repeat one.

use crate::outline::Source;
use crate::outline::exchanges::route;
use crate::outline::order::is_late;
use faultline_explanation::components::arguments;
use faultline_sim::payload::Tone;
use faultline_sim::trace::{EventIndex, MessageIndex};

impl Source<'_> {
    /// A liveness failure settles with a last change, but what the caller makes of the response may be its cause.
    pub fn end_of_last_exchange(self) -> EventIndex {
        let request = self.handled(self.last).filter(|_| self.violation() != self.invariant_violation());
        let response = request.and_then(|request| self.response_to(request)).filter(|it| !is_late(self, *it));
        response.and_then(|response| self.ends(response).next()).unwrap_or(0).max(self.last)
    }

    /// Whether a request that arrives on time repeats its task's previous one, which has arguments and has timed out.
    pub fn is_retry(self, request: MessageIndex) -> bool {
        let task = self.task_of(request).filter(|_| self.is_request(request) && !is_late(self, request));
        let previous = (0..request).rfind(|it| task.is_some() && self.task_of(*it) == task);
        previous.is_some_and(|previous| {
            let label = self.full_label(request);
            route(self.message(previous)) == route(self.message(request))
                && self.component(self.message(request).name.from).is_none()
                && self.full_label(previous) == label
                && self.system().is_some_and(|system| !arguments(system, self.message(request)).is_empty())
                && (self.sent(previous)..=self.sent(request)).any(|event| self.timed_out(event) == Some(previous))
        })
    }

    /// The call that times out at this event: the unanswered request of the handler that set the timer.
    pub fn timed_out(self, event: EventIndex) -> Option<MessageIndex> {
        let set = (self.is_own_program() && self.is_timeout(event)).then(|| self.timer_set(event))??;
        let node = self.node_of(set)?;
        let sends = &self.activity(set)?.report.as_ref()?.sends;
        let is_own = |index: &MessageIndex| {
            let call = self.message(*index).payload.call().filter(|call| call.caller == node);
            let mut requests = sends.iter().filter_map(|(_, it)| it.call()).filter(|own| own.caller == node.0);
            call.is_some_and(|call| requests.any(|own| own.number == call.number))
        };

        let sent = self.sent_in(set..event.max(self.synced(set).unwrap_or(set)) + 1).filter(is_own);
        let is_unanswered = |index: &MessageIndex| {
            let payload = &self.message(*index).payload;
            let answers = |other: MessageIndex| {
                let other_message = self.message(other);
                other_message.payload.call() == payload.call()
                    && other_message.name.from == self.message(*index).name.to
                    && !self.is_lost(other)
                    && self.ends(other).any(|end| end < event)
            };
            payload.tone() == Tone::Request && payload.call().is_some() && !self.sent_in(set..event).any(answers)
        };

        // Several tasks may call in one event, and the trace does not say which of them a timer belongs to.
        let calls: Vec<MessageIndex> = sent.filter(is_unanswered).collect();
        let call = |index: &MessageIndex| self.message(*index).payload.call();
        calls.last().copied().filter(|last| calls.iter().all(|other| call(other) == call(last)))
    }
}
