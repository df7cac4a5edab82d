//! The timers of a user's program, which have no names of their own.

use crate::outline::Source;
use crate::outline::exchanges::route;
use crate::outline::order::is_late;
use faultline_explanation::{Component, Deed};
use faultline_sim::fault::Fault;
use faultline_sim::payload::Tone;
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, MessageIndex, StepIndex, StepKind};
use faultline_text::{Text, say};

impl Source<'_> {
    /// "charge() times out after 1 s".
    pub fn timer_label(self, event: EventIndex) -> Option<Text> {
        let wait = self.at(event).since(self.at(self.timer_set(event)?));
        let node = self.node_of(event)?;
        let wakeup = self.activity(event).and_then(|activity| activity.wakeup.as_ref());

        let label = match (self.timed_out(event), wakeup.map(|it| (it.method.as_ref(), it.subject.as_ref()))) {
            (Some(_), _) if self.is(node, Component::Queue) => Text::new("No ack", "未收到 ack"),
            (Some(request), _) => {
                let call = self.call_label(request);
                say!("{call} times out", "{call:#}超时")
            }
            _ if self.is_expiry(event) => return self.expiry(event),
            _ if self.is(node, Component::Database) && self.is_timeout(event) => {
                Text::new("Deadlock check", "死锁检测")
            }
            (_, Some((_, Some(field)))) if self.is_timeout(event) => {
                say!("Gives up waiting", "等待 {field} 超时")
            }
            _ if self.is_timeout(event) => Text::new("Timeout", "等待超时"),
            (_, Some((_, Some(constant)))) => say!("{constant} timer fires", "{constant} 定时器触发"),
            (_, Some((Some(method), None))) => return Some(say!("Runs {method}()", "执行 {method}()")),
            _ if let Some(attempts @ 2..) = self.failed_attempts(event) => {
                return Some(say!("Gives up after {attempts} attempts", "尝试 {attempts} 次后放弃"));
            }
            _ if let Some(update) = self.local_update(event) => return Some(update),
            _ => return Some(Text::new("Timer fires", "定时器触发")),
        };

        let is_timed = self.run.scenario.schedule.is_none() && wait != Span::ZERO;
        let wait = wait.short();
        Some(if is_timed { say!("{label} after {wait}", "{}（{wait}）", label.zh) } else { label })
    }

    /// "Sets its version to 2", if that is all that the end of a nameless sleep shows. It then needs no tag.
    pub fn local_update(self, event: EventIndex) -> Option<Text> {
        let wakeup = self.activity(event)?.wakeup.as_ref()?;
        let is_nameless = wakeup.method.is_none() && wakeup.subject.is_none() && !self.is_timeout(event);
        if !is_nameless
            || !self.has_own_labels()
            || self.calls(event)
            || self.failed_attempts(event) > Some(1)
            || self.diagnosis.key_events().any(|it| it == event)
        {
            return None;
        }

        let mut changes = self.changes(event);
        changes.retain(|change| self.is_shown(change, event));
        let [change] = &changes[..] else { return None };

        let mut label = self.words()?.deed(&Deed::of(change));
        label.en.to_mut().get_mut(..1)?.make_ascii_uppercase();
        Some(label)
    }

    /// How many equal calls of a task have timed out in a row before this event, if it makes no more.
    fn failed_attempts(self, event: EventIndex) -> Option<usize> {
        let task = self.activity(event)?.task()?;
        let calls = self.sent_in(0..self.diagnosis.activities.len() as EventIndex).rev();
        let mut calls = calls.filter(|it| self.is_request(*it) && self.task_of(*it) == Some(task)).peekable();
        let last = self.full_label(*calls.peek().filter(|last| self.sent(**last) < event)?);

        let is_failed = |call: &MessageIndex| (self.sent(*call)..event).any(|it| self.timed_out(it) == Some(*call));
        Some(calls.take_while(|call| self.full_label(*call) == last && is_failed(call)).count())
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
                && !label.en.ends_with("()")
                && (self.sent(previous)..=self.sent(request)).any(|event| self.timed_out(event) == Some(previous))
        })
    }

    /// The call that times out at this event: the unanswered request of the handler that set the timer.
    pub fn timed_out(self, event: EventIndex) -> Option<MessageIndex> {
        let set = self.timer_set(event).filter(|_| self.is_own_program() && self.is_timeout(event))?;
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

    /// Whether this is the timeout of a write whose response then arrives. Without its row, the call would seem to succeed.
    pub fn discards_response(self, event: EventIndex) -> bool {
        let Some(request) = self.is_own_program().then(|| self.timed_out(event)).flatten() else { return false };
        let arrives = |it: MessageIndex| {
            it != request
                && self.is_of_call(it, request)
                && !self.is_lost(it)
                && self.ends(it).any(|end| end < self.last)
        };
        let is_applied = self.ends(request).any(|end| self.applies(request, end));
        is_applied
            && (!is_late(self, request) || self.awaits_resume(request))
            && self.sent_in(self.sent(request)..self.last).any(arrives)
    }

    /// How long a timer that fires at this event has really taken, if its node's clock drifts.
    pub(super) fn drift(self, fires: EventIndex) -> Option<Text> {
        let run = self.run;
        let node = self.node_of(fires)?;
        let mut own = run.scenario.faults.iter().zip(&run.trace.struck).filter(|(fault, _)| fault.node() == Some(node));
        let ((Fault::ClockRate { error_ppm, .. }, steps), None) = (own.next()?, own.next()) else { return None };

        let set = self.at(self.timer_set(fires)?);
        let begins = self.at(run.trace.event_of(*steps.first()?)).max(set);
        let drifting = self.at(fires).max(begins).since(begins).as_micros() as f64;
        let real = self.at(fires).since(set);
        let intended = Span::micros((real.as_micros() as f64 + drifting * f64::from(*error_ppm) / 1e6).round() as u64);

        let name = self.name(node);
        let [intended, real] = [intended, real].map(Span::short);
        (intended != real).then(|| {
            say!(
                "A wait of {intended} on {name}'s clock really takes {real}",
                "{name:#}按自己的时钟等待 {intended}，实际是 {real}"
            )
        })
    }

    /// The same for the next timer of each node whose clock runs slow, if it is pending at this event.
    pub fn slow_timers(self, event: EventIndex) -> Vec<Text> {
        let slowed = |fault: &Fault| {
            let Fault::ClockRate { node, error_ppm: ..0, .. } = *fault else { return None };
            let fires = (event + 1..self.run.len())
                .find(|it| self.node_of(*it) == Some(node) && matches!(self.kind(*it), StepKind::Fire(_)))?;
            let words = self.drift(fires).filter(|_| self.timer_set(fires) < Some(event))?;
            Some(say!("{words}, and is not over yet", "{words:#}，此时还没结束"))
        };
        self.run.scenario.faults.iter().filter_map(slowed).collect()
    }

    /// The event that set the timer which fires at this one.
    fn timer_set(self, event: EventIndex) -> Option<EventIndex> {
        let StepKind::Fire(timer) = self.kind(event) else { return None };
        let trace = &self.run.trace;
        let earlier = &trace.steps[..trace.events[event as usize] as usize];
        Some(trace.event_of(earlier.iter().rposition(|step| step.kind == StepKind::Set(timer))? as StepIndex))
    }
}
