//! The words for a fault: its label, and a note on what it does.

use super::Source;
use super::labels::joined;
use faultline_program::proper;
use faultline_scenario::program::PREEMPT;
use faultline_scenario::words::{Words, clock_jump, span};
use faultline_sim::disk::STALL;
use faultline_sim::fault::Fault;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind, Trace};
use faultline_text::{Text, say};

impl Source<'_> {
    pub fn fault_label(self, fault: &Fault) -> Text {
        let words = Words::new(self.run.scenario.protocol, &self.worded_run().topology);
        // A search has chosen a program's durations, and its notes round them too.
        let span = if self.is_own_program() { Span::short } else { span };
        match fault {
            Fault::Crash { .. } => Text::new("Crashed", "宕机"),
            Fault::PowerLoss { .. } => Text::new("Power loss: unsynced writes are gone", "断电，未刷盘的写入丢失"),
            Fault::Restart { .. } => Text::new("Restarted", "重启"),
            Fault::Pause { lasting, .. } => {
                let lasting = span(*lasting);
                say!("Paused for {lasting}", "停顿 {lasting}")
            }
            Fault::Partition { groups, one_way: true, .. } => {
                let clause = self.one_way(groups);
                say!("One-way partition: {clause}", "单向分区：{}", clause.zh)
            }
            Fault::Partition { groups, .. } => self.partition_label(groups),
            Fault::Reset { one, other, .. } => {
                let [one, other] = [one, other].map(|node| self.name(*node));
                say!("Connection reset between {one} and {other}", "{one:#}与{other:#}的连接被重置")
            }
            Fault::SlowLink { from, to, by, .. } => {
                let [from, to] = [from, to].map(|node| self.name(*node));
                let by = span(*by);
                say!("Slow link from {from} to {to}: +{by}", "{from:#}到{to:#}的延迟增加 {by}")
            }
            Fault::ClockJump { by_micros, .. } => {
                let jump = clock_jump(*by_micros, span);
                say!("Clock jumps {jump}", "时钟{jump:#}")
            }
            Fault::ClockRate { error_ppm, .. } => {
                let percent = f64::from(error_ppm.unsigned_abs()) / 10_000.0;
                let drift = if *error_ppm < 0 { Text::new("slow", "慢") } else { Text::new("fast", "快") };
                say!("Clock runs {percent}% {drift}", "时钟偏{drift:#} {percent}%")
            }
            Fault::CustomFault { key: PREEMPT, .. } => Text::new("Race inside a statement", "语句内部的竞争"),
            Fault::CustomFault { key, arguments, .. } if self.is_own_program() => {
                as_words(words.custom_fault(key, arguments))
            }
            Fault::CustomFault { key, arguments, .. } => words.custom_fault(key, arguments),
            _ => words.step(fault),
        }
    }

    /// What a one-way partition does.
    fn one_way(self, sides: &[Vec<NodeId>]) -> Text {
        let (first, others) = sides.split_at(sides.len().min(1));
        let [senders, receivers] = [first, others].map(<[_]>::concat);
        let [from, to] = [&senders, &receivers].map(|nodes| self.names(nodes));

        let is_total = senders.len() + receivers.len() == self.run.topology.nodes.len();
        match (senders.len(), receivers.len()) {
            (1, 2..) if is_total => say!("nothing from {from} gets through", "{from:#}的消息发不出去"),
            (2.., 1) if is_total => say!("nothing reaches {to}", "{to:#}收不到任何消息"),
            _ => say!("{from} cannot reach {to}", "{from:#}发不到{to:#}"),
        }
    }

    fn partition_label(self, sides: &[Vec<NodeId>]) -> Text {
        let [one, other] = sides else {
            let sides = joined(sides.iter().map(|side| self.names(side)), " | ");
            return say!("Partition: {sides}", "网络分区：{}", sides.zh);
        };

        let is_total = one.len() + other.len() == self.run.topology.nodes.len();
        let by_size = if one.len() <= other.len() { [one, other] } else { [other, one] };
        let [few, many] = by_size.map(|side| self.names(side));
        if is_total {
            say!("Partition isolates {few}", "网络分区：{few:#}被隔离")
        } else {
            say!("Partition separates {few} from {many}", "网络分区：{few:#}与{many:#}不通")
        }
    }

    /// See [`Row::is_operation`](super::Row::is_operation).
    pub fn is_operation(self, event: EventIndex) -> bool {
        let (StepKind::Inject(index) | StepKind::Heal(index)) = self.kind(event) else { return false };
        let fault = self.run.scenario.faults.get(usize::from(index));
        self.is_recovery(event) || matches!(fault, Some(Fault::CustomFault { key, .. }) if *key != STALL)
    }

    pub(super) fn is_crash_or_restart(self, event: EventIndex) -> bool {
        let StepKind::Inject(index) = self.kind(event) else { return false };
        matches!(self.run.scenario.faults.get(usize::from(index)), Some(Fault::Crash { .. } | Fault::Restart { .. }))
    }

    /// When a database resumes a request's statement, if it preempts that on arrival.
    pub(crate) fn preempted_until(self, request: MessageIndex) -> Option<Instant> {
        let name = self.message(request).name;
        for fault in &self.run.scenario.faults {
            let Fault::CustomFault { node, key: PREEMPT, arguments, .. } = fault else { continue };
            if *node != name.to {
                continue;
            }
            let Some(arrival) = self.ends(request).next() else { continue };
            let Some(&millis) = arguments.last() else { continue };

            let end = self.at(arrival) + Span::millis(millis.into());
            let is_answered = self.sent_in(arrival..arrival + 1).any(|it| self.message(it).name.to == name.from);
            if !is_answered && sets_timer_for(&self.run.trace, arrival, end) {
                return Some(end);
            }
        }
        None
    }
}

/// Whether an event sets a timer that fires at this time.
fn sets_timer_for(trace: &Trace, event: EventIndex, at: Instant) -> bool {
    let later = &trace.steps[trace.steps.partition_point(|step| step.at < at)..];
    for step in later.iter().take_while(|step| step.at == at) {
        if let StepKind::Fire(timer) = step.kind
            && trace.steps_of(event).iter().any(|own| own.kind == StepKind::Set(timer))
        {
            return true;
        }
    }
    false
}

/// "Roll back" for a program's action `roll_back` that has no docstring.
fn as_words(title: Text) -> Text {
    if title.en.contains(' ') { title } else { Text { en: proper(&title.en).into(), ..title } }
}
