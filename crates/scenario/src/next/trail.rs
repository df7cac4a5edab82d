//! The history of choices up to the playhead. Choosing again from an earlier point, or undoing a choice, discards later
//! choices.

use crate::Scenario;
use crate::run::Run;
use crate::window::long_enough;
use faultline_sim::fault::Fault;
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, FaultIndex};

/// The scenario's extent before any choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Before {
    /// The number of faults.
    faults: usize,
    /// Its window.
    until: Span,
}

impl Before {
    /// Inferred from the scenario: choices begin at its first [`Fault::First`].
    pub fn of(scenario: &Scenario) -> Before {
        let first = scenario.faults.iter().position(|fault| matches!(fault, Fault::First { .. }));
        Before { faults: first.unwrap_or(scenario.faults.len()), until: scenario.until }
    }
}

/// The choices of a run up to an event.
#[derive(Clone, Copy)]
pub struct Trail<'a> {
    pub run: &'a Run,
    pub before: Before,
    pub event: EventIndex,
}

impl<'a> Trail<'a> {
    /// The choices that have taken effect, each with its event.
    pub fn chosen(&self) -> impl DoubleEndedIterator<Item = (EventIndex, &'a Fault)> {
        let Trail { run, before, event } = *self;
        let later = run.scenario.faults.iter().enumerate().skip(before.faults);
        let triggered = later.filter_map(move |(index, fault)| Some((injected_at(run, index as FaultIndex)?, fault)));
        triggered.filter(move |(triggered, _)| *triggered <= event)
    }

    /// The scenario in which this fault comes next. Later choices are discarded.
    pub fn and_then(&self, fault: Fault) -> Scenario {
        let chosen = self.chosen().map(|(_, fault)| fault.clone()).chain([fault]);
        self.with(chosen.collect())
    }

    /// The scenario without the last choice, and the event before it; `None` if there is no choice.
    pub fn without_last(&self) -> Option<(Scenario, EventIndex)> {
        let mut chosen: Vec<(EventIndex, &Fault)> = self.chosen().collect();
        let (triggered, _) = chosen.pop()?;
        let faults = chosen.into_iter().map(|(_, fault)| fault.clone()).collect();
        Some((self.with(faults), triggered.saturating_sub(1)))
    }

    fn with(&self, chosen: Vec<Fault>) -> Scenario {
        let mut scenario = self.run.scenario.clone();
        scenario.faults.truncate(self.before.faults);
        scenario.until = self.before.until;
        if chosen.is_empty() {
            return scenario;
        }
        scenario.faults.extend(chosen);
        long_enough(scenario)
    }
}

/// The event at which a fault first took effect.
pub fn injected_at(run: &Run, fault: FaultIndex) -> Option<EventIndex> {
    let step = run.trace.injected.get(usize::from(fault))?.first()?;
    Some(run.trace.event_of(*step))
}
