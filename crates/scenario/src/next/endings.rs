//! The outcome of each possible next event, computed incrementally.

use super::PossibleEvent;
use crate::Scenario;
use crate::run::{IncrementalRun, PropertyVerdict, Run};
use crate::window::long_enough;
use faultline_sim::driver::Limits;
use faultline_sim::fault::Fault;
use faultline_text::Text;

/// Longer runs get no outcome.
const EVENTS_MAX: u32 = 20_000;

/// The headline property's verdict and its sentence. `None` if the run is too long or no property is checked.
pub type End = Option<(PropertyVerdict, &'static Text)>;

/// The outcomes computed so far.
pub struct Endings {
    scenario: Scenario,
    faults: Vec<Option<Fault>>,
    ends: Vec<End>,
    simulation: Option<IncrementalRun>,
}

impl Endings {
    pub fn new(run: &Run, possible_events: &[PossibleEvent]) -> Endings {
        let faults = possible_events.iter().map(|possible| possible.fault.clone()).collect();
        Endings { scenario: run.scenario.clone(), faults, ends: Vec::new(), simulation: None }
    }

    /// Advances by this many actions of a run; returns whether all outcomes are known.
    pub fn advance(&mut self, actions: u32) -> bool {
        let Some(fault) = self.faults.get(self.ends.len()) else { return true };
        let limits = Limits { events_max: EVENTS_MAX, ..Limits::default() };
        let simulation = self.simulation.get_or_insert_with(|| {
            let mut scenario = self.scenario.clone();
            scenario.faults.extend(fault.clone());
            IncrementalRun::new(long_enough(scenario), limits)
        });
        if simulation.advance(actions)
            && let Some(simulation) = self.simulation.take()
        {
            let run = simulation.finish();
            let is_complete = !run.ending.is_limit();
            let asked = run.asked().filter(|_| is_complete);
            self.ends.push(asked.map(|result| (result.clone(), run.verdict_text(result, run.len().saturating_sub(1)))));
        }
        self.ends.len() == self.faults.len()
    }

    /// The outcomes so far, in the order of the events.
    pub fn known(&self) -> &[End] {
        &self.ends
    }
}
