//! One run of the search, with its monitors.

use super::sites::class_of;
use crate::fault_injection::{Record, Tape, Watch};
use faultline_check::Property;
use faultline_scenario::Scenario;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::fault::Fault;
use faultline_sim::fingerprint::mix;
use faultline_sim::time::Instant;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{Ending, StepKind, Trace};

/// A finished run. Properties are named by their index in the search's list.
pub(super) struct Execution {
    record: Record,
    pub ending: Ending,
    /// The safety properties that it violates, each with the instant.
    pub violated: Vec<(usize, Instant)>,
    /// The liveness properties that were not met when it ended.
    pub pending: Vec<usize>,
    /// Whether it can return to an earlier state, which would make a pending property a violation.
    pub may_cycle: bool,
}

/// What all runs of a search share.
pub(super) struct Setup {
    pub scenario: Scenario,
    pub topology: Topology,
    pub properties: Vec<&'static Property>,
    pub limits: Limits,
}

impl Setup {
    /// Whether violating the property loses, duplicates or corrupts data.
    pub fn is_about_data(&self, property: &Property) -> bool {
        !self.scenario.protocol.service_properties().contains(&property.id)
    }

    /// Runs the scenario with these faults after its own, and checks the properties that are `unsettled`.
    pub fn execute(&self, added: &[Fault], until: Instant, unsettled: &[bool]) -> Execution {
        let faults = [&self.scenario.faults[..], added].concat();
        let mut driver = Driver::new(&self.topology, self.scenario.seed, &faults, until, self.limits);
        let (mut record, mut watch) = (Record::default(), Watch::new(&self.properties).branch(unsettled));
        let (mut broken, mut violated) = (Vec::new(), Vec::new());
        let ending = loop {
            let ending = driver.advance(&mut Tape { record: &mut record, watch: &mut watch, broken: &mut broken });
            for index in broken.drain(..) {
                watch.forget(index);
                violated.push((index, driver.now()));
            }
            if let Some(ending) = ending {
                break ending;
            }
        };
        let may_cycle = ending != Ending::Quiescent && !driver.draws() && !driver.is_awaiting_faults();
        Execution { record, ending, violated, pending: watch.pending_since(usize::MAX), may_cycle }
    }
}

impl Execution {
    pub fn trace(&self) -> &Trace {
        self.record.trace()
    }

    pub fn steps(&self) -> u64 {
        self.record.steps() as u64
    }

    /// Equal for runs in which the same classes of steps first occur in the same order, and about as often.
    pub fn behaviour(&self) -> u64 {
        let trace = self.trace();
        let is_reaction = |kind| !matches!(kind, StepKind::Strike(_) | StepKind::Heal(_) | StepKind::Lose(..));
        let mut classes: Vec<(u64, u32)> = Vec::new();
        let mut order = 0;
        for step in trace.steps.iter().filter(|step| is_reaction(step.kind)) {
            let Some(class) = class_of(trace, *step) else { continue };
            match classes.binary_search_by_key(&class, |(class, _)| *class) {
                Ok(index) => classes[index].1 += 1,
                Err(index) => {
                    classes.insert(index, (class, 1));
                    order = mix(order ^ class);
                }
            }
        }
        classes.iter().fold(order, |hash, (_, count)| mix(hash ^ u64::from(count.ilog2() + 1)))
    }
}
