//! The Cause column of the event table.

use faultline_figure::ShownRun;
use faultline_sim::trace::{EventIndex, FaultIndex, Step, StepIndex, StepKind};

/// The cause of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The event that sent the message, set the timer or wrote the record.
    Event(EventIndex),
    /// A fault of the scenario.
    Fault(FaultIndex),
}

/// An index from events to their causes, built once per run.
pub struct Causes {
    /// For each record and timer the step that wrote or set it.
    origins: Vec<StepIndex>,
}

impl Causes {
    pub fn of_run(run: &ShownRun) -> Causes {
        let mut origins = vec![StepIndex::MAX; run.trace.locals.len()];
        for (index, step) in run.trace.steps.iter().enumerate() {
            if let StepKind::Write(local) | StepKind::Set(local) = step.kind {
                origins[local as usize] = index as StepIndex;
            }
        }
        Causes { origins }
    }

    /// The cause of an event, if it has one.
    pub fn of(&self, run: &ShownRun, event: EventIndex) -> Option<Cause> {
        let trace = &run.trace;
        match trace.event(event).kind {
            StepKind::Deliver(message) | StepKind::Lose(message, _) => {
                Some(Cause::Event(trace.event_of(trace.message(message).sent)))
            }
            StepKind::Fire(local) | StepKind::Durable(local) => {
                let step = *self.origins.get(local as usize)?;
                if step == StepIndex::MAX { None } else { Some(Cause::Event(trace.event_of(step))) }
            }
            StepKind::Inject(fault) | StepKind::Heal(fault) => Some(Cause::Fault(fault)),
            StepKind::Start => {
                // A restart is the event just before, at the same node.
                let before = event.checked_sub(1)?;
                match (trace.event(before), trace.event(event)) {
                    (Step { at, node, kind: StepKind::Inject(fault) }, now) if (at, node) == (now.at, now.node) => {
                        Some(Cause::Fault(fault))
                    }
                    _ => None,
                }
            }
            _ => None,
        }
    }
}
