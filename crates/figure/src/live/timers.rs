//! The timers that are running at an event.

use super::active_faults;
use crate::ShownRun;
use crate::story::term;
use faultline_sim::fault::Fault;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, LocalIndex, NodeId, StepIndex, StepKind};
use faultline_text::Text;

/// A timer or a pause that runs down.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Countdown {
    pub name: Text,
    pub from: Instant,
    pub to: Instant,
}

/// Reads a trace once while the playhead moves forward.
#[derive(Default)]
pub(super) struct Timers {
    next_step: StepIndex,
    /// Each with the time at which it was set.
    pending: Vec<(LocalIndex, Instant)>,
}

impl Timers {
    pub fn advance(&mut self, run: &ShownRun, event: EventIndex) {
        let trace = &run.trace;
        let end = run.end_of(event);

        for step in &trace.steps[self.next_step as usize..end as usize] {
            match step.kind {
                StepKind::Set(timer) | StepKind::Cancel(timer) | StepKind::Fire(timer) => {
                    self.pending.retain(|(other, _)| !is_same_timer(run, *other, timer));
                    if step.kind == StepKind::Set(timer) {
                        self.pending.push((timer, step.at));
                    }
                }
                StepKind::Inject(fault) if is_crash(&run.scenario.faults[usize::from(fault)]) => {
                    self.pending.retain(|(timer, _)| trace.local(*timer).name.node != step.node);
                }
                _ => {}
            }
        }
        self.next_step = end;
    }

    /// The node's pause, or else its next timer. An untimed run has neither.
    pub fn countdown(&self, run: &ShownRun, event: EventIndex, node: NodeId) -> Option<Countdown> {
        if run.scenario.schedule.is_some() {
            return None;
        }

        // A crash ends a pause.
        let outages = active_faults(run, event).filter(|(_, fault, _)| {
            fault.node() == Some(node) && (matches!(fault, Fault::Pause { .. }) || is_crash(fault))
        });
        if let Some((_, Fault::Pause { lasting, .. }, from)) = outages.max_by_key(|(.., from)| *from) {
            return Some(Countdown { name: Text::new("pause", "停顿"), from, to: from + *lasting });
        }

        let own = self.pending.iter().map(|(timer, from)| (run.trace.local(*timer), *from));
        let (timer, from) = own.filter(|(timer, _)| timer.name.node == node).min_by_key(|(timer, _)| timer.due)?;
        Some(Countdown { name: term(run, timer.name.kind), from, to: timer.due })
    }
}

fn is_same_timer(run: &ShownRun, one: LocalIndex, other: LocalIndex) -> bool {
    let one = run.trace.local(one).name;
    let other = run.trace.local(other).name;
    (one.node, one.subject, one.kind) == (other.node, other.subject, other.kind)
}

fn is_crash(fault: &Fault) -> bool {
    matches!(fault, Fault::Crash { .. } | Fault::PowerLoss { .. })
}
