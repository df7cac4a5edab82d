//! The timers of a user's program, which have no names of their own.

use super::Source;
use faultline_protocol::card::Icon;
use faultline_sim::fault::Fault;
use faultline_sim::payload::Tone;
use faultline_sim::trace::{EventIndex, MessageIndex, StepIndex, StepKind};
use faultline_text::{Text, say};

impl Source<'_> {
    /// "charge times out after 1 s".
    pub fn timer_label(self, event: EventIndex) -> Option<Text> {
        let wait = self.at(event).since(self.at(self.timer_set(event)?)).short();
        let label = match self.timed_out(event) {
            Some(request) => {
                let call = &self.label(request).short;
                say!("{call} times out", "{call:#}超时")
            }
            None if self.is_expiry(event) => return Some(Text::new("TTL expires", "TTL 到期")),
            None if self.is_timeout(event) => Text::new("Timeout", "等待超时"),
            None => return Some(Text::new("Timer fires", "定时器触发")),
        };
        Some(if self.run.scenario.schedule.is_some() {
            label
        } else {
            say!("{label} after {wait}", "{}（{wait}）", label.zh)
        })
    }

    /// Whether a timer of a program's Redis removes a key.
    fn is_expiry(self, event: EventIndex) -> bool {
        let node = self.run.trace.event(event).node;
        self.assigns(event)
            && self.run.scene(event).cards.get(node.index()).is_some_and(|card| card.icon == Icon::Cache)
    }

    /// The call that times out at this event: the unanswered request of the handler that set the timer.
    pub fn timed_out(self, event: EventIndex) -> Option<MessageIndex> {
        let set = self.timer_set(event).filter(|_| self.is_own_program() && self.is_timeout(event))?;
        let sent = [Some(set), self.synced(set)].into_iter().flatten().flat_map(|it| self.sent_in(it..it + 1));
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

    /// A sentence for each timer that a scheduling choice holds back at this event. Nothing else would show that.
    pub fn overdue_timers(self, event: EventIndex) -> Vec<Text> {
        if !self.run.scenario.faults.iter().any(|fault| matches!(fault, Fault::First { .. })) {
            return Vec::new();
        }

        let trace = &self.run.trace;
        let overdue = |later: EventIndex| {
            let StepKind::Fire(timer) = self.kind(later) else { return None };
            let due = Some(trace.local(timer).due).filter(|due| *due < self.at(event))?;
            let node = self.names(&[trace.event(later).node]);
            let late = self.at(event).since(due).short();
            Some(say!(
                "A timer of {node} is delayed: it was due {late} ago",
                "{node:#}的定时器被推迟，本应在 {late} 前触发"
            ))
        };
        (event + 1..self.run.len()).filter_map(overdue).collect()
    }

    /// The event that set the timer which fires at this one.
    fn timer_set(self, event: EventIndex) -> Option<EventIndex> {
        let StepKind::Fire(timer) = self.kind(event) else { return None };
        let trace = &self.run.trace;
        let earlier = &trace.steps[..trace.events[event as usize] as usize];
        Some(trace.event_of(earlier.iter().rposition(|step| step.kind == StepKind::Set(timer))? as StepIndex))
    }
}
