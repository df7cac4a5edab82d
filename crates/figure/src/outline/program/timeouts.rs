//! Which call a timeout belongs to, and which requests repeat one.

use crate::outline::Source;
use crate::outline::exchanges::route;
use crate::outline::order::is_late;
use faultline_explanation::components::arguments;
use faultline_sim::trace::{EventIndex, MessageIndex};

impl Source<'_> {
    /// A liveness failure settles with a last change, but what the caller makes of the response may be its cause.
    pub(crate) fn end_of_last_exchange(self) -> EventIndex {
        if let Some(request) = self.handled(self.last)
            && self.violation() != self.invariant_violation()
            && let Some(response) = self.response_to(request)
            && !is_late(self, response)
            && let Some(end) = self.ends(response).next()
        {
            return end.max(self.last);
        }
        self.last
    }

    /// Whether a request that arrives on time repeats its task's previous one, which has arguments and has timed out.
    pub fn is_retry(self, request: MessageIndex) -> bool {
        let Some(task) = self.task_of(request) else { return false };
        if !self.is_request(request) || is_late(self, request) {
            return false;
        }
        let Some(previous) = (0..request).rfind(|it| self.task_of(*it) == Some(task)) else { return false };

        let message = self.message(request);
        route(self.message(previous)) == route(message)
            && self.component(message.name.from).is_none()
            && self.full_label(previous) == self.full_label(request)
            && self.system().is_some_and(|system| !arguments(system, message).is_empty())
            && (self.sent(previous)..=self.sent(request)).any(|event| self.timed_out(event) == Some(previous))
    }

    /// The call that times out at this event: the unanswered request of the handler that set the timer.
    pub fn timed_out(self, event: EventIndex) -> Option<MessageIndex> {
        if !self.is_own_program() || !self.is_timeout(event) {
            return None;
        }
        let set = self.timer_set(event)?;
        let node = self.node_of(set)?;
        let sends = &self.activity(set)?.report.as_ref()?.sends;

        let mut unanswered = Vec::new();
        let until = event.max(self.synced(set).unwrap_or(set));
        for index in self.sent_in(set..until + 1) {
            let Some(call) = self.message(index).payload.call() else { continue };
            let mut own_calls = sends.iter().filter_map(|(_, it)| it.call());
            let is_own = call.caller == node && own_calls.any(|own| own.caller == node.0 && own.number == call.number);
            if is_own && self.is_request(index) && !self.is_answered_between(index, set, event) {
                unanswered.push(index);
            }
        }

        // Several tasks may call in one event, and the trace does not say which of them a timer belongs to.
        let last = *unanswered.last()?;
        let call = self.message(last).payload.call();
        unanswered.iter().all(|other| self.message(*other).payload.call() == call).then_some(last)
    }

    /// Whether a response to a request is sent from `start` on, and arrives before `end`.
    fn is_answered_between(self, request: MessageIndex, start: EventIndex, end: EventIndex) -> bool {
        let request = self.message(request);
        self.sent_in(start..end).any(|index| {
            let message = self.message(index);
            message.payload.call() == request.payload.call()
                && message.name.from == request.name.to
                && !self.is_lost(index)
                && self.ends(index).any(|arrival| arrival < end)
        })
    }
}
