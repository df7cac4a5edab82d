//! The timers of a user's program, which have no names of their own.

use super::code::{self, Method};
use super::order::is_late;
use super::{Source, branches, fields};
use faultline_protocol::card::{Icon, literal};
use faultline_sim::fault::Fault;
use faultline_sim::payload::Tone;
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, MessageIndex, StepIndex, StepKind};
use faultline_text::{Text, say};

/// A longer statement is hard to read without its source.
const STATEMENT_CHARS_MAX: usize = 64;

impl Source<'_> {
    /// "charge times out after 1 s".
    pub fn timer_label(self, event: EventIndex) -> Option<Text> {
        let wait = self.at(event).since(self.at(self.timer_set(event)?));
        let label = match self.timed_out(event) {
            Some(_) if self.icon(self.node_of(event)?) == Icon::Queue => Text::new("No ack", "未收到 ack"),
            Some(request) => {
                let call = self.call_label(request);
                say!("{call} times out", "{call:#}超时")
            }
            None if self.is_expiry(event) => {
                return self.expired_keys(event).or(Some(Text::new("TTL expires", "TTL 到期")));
            }
            None if self.is_timeout(event) => self.wait_label(event).unwrap_or(Text::new("Timeout", "等待超时")),
            None if let Some(statement) = self.computation(event) => return Some(statement),
            None => match self.sleep_label(event) {
                Some(label) => label,
                None => return Some(Text::new("Timer fires", "定时器触发")),
            },
        };
        Some(if self.run.scenario.schedule.is_some() || wait == Span::ZERO {
            label
        } else {
            let wait = wait.short();
            say!("{label} after {wait}", "{}（{wait}）", label.zh)
        })
    }

    /// "first = min(positions)": the statement with which an event computes a field that the failed property reads.
    fn computation(self, event: EventIndex) -> Option<Text> {
        let lines = branches::lines(self.run);
        let scene = self.run.scene(event);
        let is_about_field = |code: &&str| {
            let field = code::names(code).next().and_then(|name| name.strip_prefix("self."));
            field.is_some_and(|field| fields::is_read(self, field))
        };
        let mut ran = branches::marks(&scene)?.ran.iter().filter_map(|line| code::line(&lines, *line));
        let statement = ran.rfind(is_about_field)?;

        let is_constant = statement.split_once(" = ").is_some_and(|(_, value)| !value.contains(['(', '[', '.']));
        let is_whole = code::statement(statement, 1).is_some() && statement.chars().count() <= STATEMENT_CHARS_MAX;
        let node = self.name(self.node_of(event)?);
        (is_whole && !is_constant).then(|| code::without_self(&literal(statement), &node))
    }

    /// "The wait for done times out".
    fn wait_label(self, event: EventIndex) -> Option<Text> {
        let line = code::line(&branches::lines(self.run), self.waiting_line(event)?)?;
        let arguments = code::split(line.split_once("wait_until(lambda: ")?.1, ", timeout=");
        let [condition, _] = arguments[..] else { return None };

        let condition = code::without_self(&literal(condition), &self.name(self.node_of(event)?));
        Some(say!("The wait for {condition} times out", "等待 {condition} 超时"))
    }

    /// "sleep(TTL) ends", or "sweep() wakes up" if the duration has no name.
    fn sleep_label(self, event: EventIndex) -> Option<Text> {
        let lines = branches::lines(self.run);
        let line = self.waiting_line(event)?;
        let duration = code::enclosed(code::line(&lines, line)?.strip_prefix("sleep(")?);
        if duration.chars().all(|char| char.is_ascii_uppercase() || "_+ ".contains(char)) {
            return Some(say!("sleep({duration}) ends", "sleep({duration}) 结束"));
        }

        Some(match Method::around(&lines, line)?.name {
            "main" => Text::new("Wakes up", "休眠结束"),
            name => say!("{name}() wakes up", "{name}() 休眠结束"),
        })
    }

    /// Where the task waits whose timer fires at this event, if the handler that set it left only one waiting.
    fn waiting_line(self, event: EventIndex) -> Option<u16> {
        let node = self.node_of(event)?;
        let scene = self.run.scene(self.timer_set(event)?);
        let marks = branches::marks(&scene)?;

        let mut waiting = marks.waiting.iter().filter(|(own, line)| *own == node && marks.ran.contains(line));
        waiting.next().filter(|_| waiting.next().is_none()).map(|(_, line)| *line)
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

    /// A sentence for the next timer of each of a program's nodes whose clock runs slow, if it is pending at this event.
    pub fn slow_timers(self, event: EventIndex) -> Vec<Text> {
        let run = self.run;
        let slowed = |(fault, steps): (&Fault, &Vec<StepIndex>)| {
            let Fault::ClockRate { node, error_ppm: error @ ..0, .. } = *fault else { return None };
            let fires = (event + 1..run.len())
                .find(|it| self.node_of(*it) == Some(node) && matches!(self.kind(*it), StepKind::Fire(_)))?;
            let begins = run.trace.event_of(*steps.first()?);
            let set = self.timer_set(fires).filter(|set| (begins..event).contains(set))?;

            let real = self.at(fires).since(self.at(set));
            let intended = Span::micros((real.as_micros() as f64 * (1.0 + f64::from(error) / 1e6)).round() as u64);
            let is_alone = run.scenario.faults.iter().filter(|other| other.node() == Some(node)).count() == 1;
            let name = self.name(node);
            (is_alone && self.is_own_program()).then(|| {
                let [intended, real] = [intended, real].map(Span::short);
                say!(
                    "{name} is still waiting: {intended} on its clock takes {real}",
                    "{name:#}仍在等待：它时钟上的 {intended} 实际是 {real}"
                )
            })
        };
        run.scenario.faults.iter().zip(&run.trace.struck).filter_map(slowed).collect()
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
            let node = self.name(trace.event(later).node);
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
