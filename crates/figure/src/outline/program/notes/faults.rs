//! What a crash, a restart or a wrong clock does to a node.

use super::{Note, Rank, Step, followed};
use crate::outline::order::Item;
use faultline_sim::fault::Fault;
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::{Text, say};

impl Step<'_> {
    pub(super) fn of_fault(self) -> Option<Note> {
        let notes = self.part.items.iter().filter_map(|item| {
            let Item::Local(event) = *item else { return None };
            match self.source.loss_note(event) {
                Some(words) => Some((Rank::Cause, words)),
                None => Some((Rank::Context, self.started_over(event)?)),
            }
        });
        notes.take(2).reduce(|(rank, one), (_, other)| (rank, followed(&one, &other)))
    }

    /// A restart after which a node at once repeats a request that it has made before.
    fn started_over(self, restart: EventIndex) -> Option<Text> {
        let source = self.source;
        let start = source.restarted(restart)?;
        let sending = source.synced(start).unwrap_or(start);
        let again = source.sent_in(sending..sending + 1).next()?;

        let first = self.earlier_messages().find(|&other| {
            source.message(other).name.from == source.message(again).name.from
                && source.full_label(other) == source.full_label(again)
        })?;
        let step = self.step_of(first)?;
        let name = source.name(source.node_of(restart)?);
        Some(say!("{name} starts over from step {step}.", "{name:#}从第 {step} 步重新开始。"))
    }

    /// At the violation: the waits that a slow clock has prolonged beyond it.
    pub(super) fn prolonged(self) -> Vec<Note> {
        let Some(violation) = self.source.invariant_violation() else { return Vec::new() };
        if !self.part.is_at(self.source, violation) {
            return Vec::new();
        }

        let waits = self.source.slow_timers(violation);
        waits.into_iter().map(|words| (Rank::Cause, say!("{words}.", "{words:#}。"))).collect()
    }

    /// The node that reads its clock at this event, and how many microseconds a jump has put that ahead.
    fn clock_error(self, event: EventIndex) -> Option<(NodeId, i64)> {
        let source = self.source;
        let node = source.node_of(event)?;
        let error = source.activity(event)?.clock? - source.at(source.trigger_at_node(event)).as_micros() as i64;

        let faults = &source.run.scenario.faults;
        let jumps = faults.iter().any(|fault| matches!(fault, Fault::ClockJump { .. }) && fault.node() == Some(node));
        (error != 0 && jumps).then_some((node, error))
    }

    /// Where a clock that has jumped decides something, or else where it is read.
    pub(super) fn skewed(self) -> Option<Note> {
        let source = self.source;
        let (node, error) = self.part.moments.iter().find_map(|(_, moment)| self.clock_error(moment.event))?;
        let check =
            source.diagnosis.time_checks().find(|event| self.clock_error(*event).is_some_and(|(own, _)| own == node));

        let name = source.name(node);
        let by = Span::micros(error.unsigned_abs()).short();
        let way = if error < 0 { Text::new("behind", "慢") } else { Text::new("ahead", "快") };
        match check {
            Some(event) if self.introduces(event) => {
                Some((Rank::Cause, say!("{name}'s clock is {by} {way}.", "{name:#}的时钟{way:#}了 {by}。")))
            }
            Some(_) => None,
            None => Some((
                Rank::Context,
                say!(
                    "{name} uses its own clock here, which is {by} {way}.",
                    "{name:#}在这里用的是自己的时钟，它{way:#}了 {by}。"
                ),
            )),
        }
    }
}
