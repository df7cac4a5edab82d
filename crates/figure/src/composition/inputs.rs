//! A figure's own inputs: the faults and operations that each of its tries starts from.
//!
//! A link also has whatever has been played since, so a description with tries keeps a copy of them under [`KEY`].

use super::{Composition, Deed, Entry, Try};
use faultline_scenario::Scenario;
use faultline_scenario::notation::Notation;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::Instant;
use faultline_sim::time::Span;

/// Only links have it. In TOML, the inputs are those of `run`.
pub(crate) const KEY: &str = "inputs";

/// A scenario without what has been played in it: a sandbox keeps only its own faults.
pub fn blank(scenario: &Scenario) -> Scenario {
    let Some(sandbox) = scenario.sandbox() else {
        return Scenario { faults: Vec::new(), schedule: None, ..scenario.clone() };
    };
    Scenario {
        faults: read(scenario, sandbox.spec.faults),
        until: Span::micros(sandbox.spec.until_micros),
        ..scenario.clone()
    }
}

impl Composition {
    /// A run of a figure that has its own tries, without what has been played in it.
    pub fn rewound(&self, scenario: &Scenario) -> Scenario {
        let mut start = blank(scenario);
        if self.inputs.is_some() {
            start.faults = self.own_inputs(scenario);
            return start;
        }

        // Nothing can be played during the warm-up, so those inputs are the figure's even without a copy.
        let is_early = |fault: &&Fault| time(fault).is_some_and(|at| at < Instant::START + self.warm_up);
        let mut faults: Vec<Fault> = scenario.faults.iter().filter(is_early).cloned().collect();
        if !faults.is_empty() {
            faults.extend(start.faults.iter().filter(|fault| !is_early(fault)).cloned());
            start.faults = faults;
        }
        start
    }

    /// Those of its copy whose nodes this scenario has.
    pub(crate) fn own_inputs(&self, scenario: &Scenario) -> Vec<Fault> {
        self.inputs.as_ref().map_or_else(Vec::new, |inputs| read(scenario, inputs))
    }

    /// When a try that starts from this scenario can take its first step: after the warm-up, and after the link's inputs.
    pub fn ready_at(&self, start: &Scenario) -> Instant {
        let usual = blank(start).faults;
        let own = start.faults.iter().filter(|fault| !usual.contains(fault));
        own.filter_map(time).fold(Instant::START + self.warm_up, Instant::max)
    }
}

/// The copy of a scenario's inputs.
pub(super) fn entry(scenario: &Scenario) -> Entry {
    Entry::of_words(KEY, written(scenario, scenario.faults.iter()))
}

/// Whether a try injects each fault of this scenario itself. The scenario is then that try, and not what comes before it.
/// Operations say nothing about that, because a try may well send a second request.
pub(super) fn is_repeated_by(scenario: &Scenario, script: &Try) -> bool {
    let usual = blank(scenario).faults;
    let is_fault = |fault: &&Fault| !usual.contains(fault) && !matches!(fault, Fault::CustomFault { .. });
    let faults = written(scenario, scenario.faults.iter().filter(is_fault));
    !faults.is_empty() && faults.iter().all(|fault| script.steps.iter().any(|step| injects(&step.deed, fault)))
}

/// At whatever time. `fault` is in link syntax.
fn injects(deed: &Deed, fault: &str) -> bool {
    let timeless = fault.split('@').next().unwrap_or_default();
    let (kind, target) = timeless.split_once('=').unwrap_or_default();
    match deed {
        Deed::Crash(node) => kind == "crash" && target == node,
        Deed::Restart(node) => kind == "restart" && target == node,
        Deed::Pause(node, _) => kind == "pause" && target == node,
        Deed::Partition(_) => kind == "partition",
        Deed::Drop => kind == "drop",
        Deed::Delay => kind == "delay",
        Deed::Inject(own) => own.split('@').next() == Some(timeless),
        Deed::Continue | Deed::Do(_) | Deed::Heal => false,
    }
}

fn time(fault: &Fault) -> Option<Instant> {
    if let InjectionPoint::At(at) = fault.injection_point()? { Some(at) } else { None }
}

fn read(scenario: &Scenario, faults: &[impl AsRef<str>]) -> Vec<Fault> {
    let topology = scenario.protocol.topology(&scenario.values);
    let notation = Notation::new(scenario.protocol, &topology);
    faults.iter().filter_map(|fault| notation.fault(fault.as_ref()).ok()).collect()
}

fn written<'a>(scenario: &Scenario, faults: impl Iterator<Item = &'a Fault>) -> Vec<String> {
    let topology = scenario.protocol.topology(&scenario.values);
    let notation = Notation::new(scenario.protocol, &topology);
    faults.filter(|fault| notation.knows_nodes_of(fault)).map(|fault| notation.write(fault)).collect()
}
