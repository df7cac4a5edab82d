//! The labels of a program's timers, which have no names of their own.

use crate::outline::Source;
use faultline_explanation::{Component, Deed, FieldChange};
use faultline_program::proper;
use faultline_sim::fault::Fault;
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, NodeId, StepIndex, StepKind};
use faultline_text::{Text, say};

impl Source<'_> {
    /// "charge() times out after 1 s".
    pub(crate) fn timer_label(self, event: EventIndex) -> Option<Text> {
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
            _ if self.is_deliberate_wait(event) => {
                let wait = wait.short();
                return Some(say!("Waits {wait}", "等待 {wait}"));
            }
            (_, Some((_, Some(constant)))) => {
                let name = proper(&constant.to_ascii_lowercase());
                say!("{name} timer fires", "{constant} 定时器触发")
            }
            (_, Some((Some(method), None))) => return Some(say!("Runs {method}()", "执行 {method}()")),
            _ => return self.unnamed_timer(event, node),
        };

        let is_timed = self.run.scenario.schedule.is_none() && wait != Span::ZERO;
        let wait = wait.short();
        Some(if is_timed { say!("{label} after {wait}", "{}（{wait}）", label.zh) } else { label })
    }

    /// A timer that the program does not name is labelled by what follows it.
    fn unnamed_timer(self, event: EventIndex, node: NodeId) -> Option<Text> {
        if let Some(update) = self.local_update(event) {
            return Some(update);
        }
        if self.diagnosis.time_checks().any(|own| own == event) {
            return Some(Text::new("Checks the time", "检查时间"));
        }
        if self.assigns(event) && self.drift(event).is_none() && self.component(node).is_none() {
            return Some(self.words()?.update(&self.shown_changes(event)));
        }
        Some(Text::new("Timer fires", "定时器触发"))
    }

    /// Whether a task sleeps for a named constant between two different calls, as if that made the second one safe.
    pub(crate) fn is_deliberate_wait(self, event: EventIndex) -> bool {
        let is_named = self.activity(event).and_then(|it| it.wakeup.as_ref()?.subject.as_ref()).is_some();
        if !is_named || self.is_timeout(event) || !self.is_in_slice(event) {
            return false;
        }

        // Its row names the time that has passed, which must be the one that the program asks for.
        let scenario = &self.run.scenario;
        let is_distorted = scenario.faults.iter().any(|fault| match fault {
            Fault::Pause { node, .. } | Fault::ClockRate { node, .. } => Some(*node) == self.node_of(event),
            _ => matches!(fault, Fault::First { .. }),
        });
        if scenario.schedule.is_some() || is_distorted {
            return false;
        }

        let Some(previous) = self.timer_set(event).and_then(|set| self.handled(set)) else { return false };
        let Some(next) = self.sent_in(event..event + 1).find(|it| self.is_request(*it)) else { return false };
        self.method(previous) != self.method(next)
    }

    /// "Sets its version to 2", if that is all that a start or the end of a nameless sleep shows. It then needs no tag.
    pub(crate) fn local_update(self, event: EventIndex) -> Option<Text> {
        let is_nameless = match &self.activity(event)?.wakeup {
            Some(wakeup) => wakeup.method.is_none() && wakeup.subject.is_none() && !self.is_timeout(event),
            None => self.kind(event) == StepKind::Start,
        };
        let is_unexplained = self.diagnosis.mistake().is_some_and(|it| it.event == event && it.sentence.is_none());
        let has_note = self.diagnosis.is_key(event) && !is_unexplained;
        if !is_nameless || has_note || !self.has_own_labels() || self.calls(event) {
            return None;
        }

        let changes = self.shown_changes(event);
        let [change] = &changes[..] else { return None };

        let mut label = self.words()?.deed(&Deed::of(change));
        label.en.to_mut().get_mut(..1)?.make_ascii_uppercase();
        Some(label)
    }

    fn shown_changes(self, event: EventIndex) -> Vec<FieldChange> {
        let mut changes = self.changes(event);
        changes.retain(|change| self.is_shown(change, event));
        changes
    }

    /// The event that set the timer which fires at this one.
    pub(super) fn timer_set(self, event: EventIndex) -> Option<EventIndex> {
        let StepKind::Fire(timer) = self.kind(event) else { return None };
        let trace = &self.run.trace;
        let earlier = &trace.steps[..trace.events[event as usize] as usize];
        Some(trace.event_of(earlier.iter().rposition(|step| step.kind == StepKind::Set(timer))? as StepIndex))
    }
}
