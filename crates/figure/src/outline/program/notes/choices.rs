//! Where a node takes another option of something that is unspecified.

use super::{Note, Rank, Step};
use crate::outline::Source;
use faultline_program::choices::taken;
use faultline_sim::choice::{ChoiceKind, LATE_START, Pick};
use faultline_sim::fault::Fault;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};
use faultline_text::say;

impl Source<'_> {
    /// Each option that the run's faults have chosen, with the event that shows it. A late task shows when it starts.
    pub fn choices(self) -> Vec<(EventIndex, NodeId, Pick)> {
        let trace = &self.run.trace;
        let mut all = Vec::new();
        for (fault, steps) in self.run.scenario.faults.iter().zip(&trace.injected) {
            let (Fault::Choose { node, pick }, Some(step)) = (fault, steps.first()) else { continue };
            let chosen = trace.event_of(*step);
            let is_start = |event: &EventIndex| {
                matches!(self.kind(*event), StepKind::Fire(timer) if trace.local(timer).name.kind == LATE_START)
                    && self.timer_set(*event) == Some(chosen)
                    && Some(self.at(*event).since(self.at(chosen))) >= fault.lateness()
            };
            let start = fault.lateness().and_then(|_| (chosen..=self.last).find(is_start));
            all.push((start.unwrap_or(chosen), *node, *pick));
        }
        all
    }
}

impl Step<'_> {
    pub(super) fn chosen(self) -> Vec<Note> {
        let source = self.source;
        let mut notes = Vec::new();
        for (event, node, pick) in source.choices() {
            // An event without a row of its own shows in what it sends.
            let sending = source.synced(event).unwrap_or(event);
            let is_here = self.introduces(event) || (self.introduces(sending) && !self.is_shown_earlier(event));
            // A task that has not started by the violation has no row. A note that an earlier row has is not repeated.
            let is_overdue = pick.kind == ChoiceKind::TaskStart
                && source.violation().is_some_and(|it| event <= it && self.part.is_at(source, it));
            if is_here || is_overdue {
                let name = source.name(node);
                let taken = taken(pick.kind, pick.option);
                notes.push((Rank::Cause, say!("{name} {taken}.", "{name:#}{taken:#}。")));
            }
        }
        notes
    }
}
