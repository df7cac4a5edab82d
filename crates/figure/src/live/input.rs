//! What the user does to a playing run, as an edit of its scenario.

use super::active_faults;
use super::controls::operation_in;
use crate::ShownRun;
use faultline_protocol::Value;
use faultline_scenario::Scenario;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{EventIndex, NodeId};

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Input {
    /// Injects a fault or an operation at the playhead, whatever time it has. One that names a message waits for that.
    Inject(Fault),
    /// Sets a parameter that adds a node, and then injects this operation, which is written as in a description.
    Add(&'static str, Value, String),
    /// Ends a node's pause.
    Resume(NodeId),
    /// Ends every partition.
    Heal,
    /// Repeats everything so far with another value.
    Set(&'static str, Value),
    /// The same with the next seed.
    Reseed,
}

/// A scenario with an input, and the playhead just after that.
#[non_exhaustive]
pub struct Applied {
    pub scenario: Scenario,
    pub at: Instant,
}

/// The time of a fault in an [`Input`], until that is applied.
pub(super) const NOW: InjectionPoint = InjectionPoint::At(Instant::START);

impl Input {
    /// Separates these nodes from all others. `None` if either side would be empty.
    pub fn partition(run: &ShownRun, side: &[NodeId]) -> Option<Input> {
        let nodes = (0..run.topology.nodes.len() as u8).map(NodeId);
        let groups: [Vec<NodeId>; 2] = nodes.partition(|node| side.contains(node)).into();
        if groups.iter().any(Vec::is_empty) {
            return None;
        }
        Some(Input::Inject(Fault::Partition {
            groups: groups.into(),
            one_way: false,
            at: Instant::START,
            lasting: None,
        }))
    }

    /// Applies it at `now`. In a sandbox, any input but a setting replaces whatever the user had done later.
    pub fn apply(&self, run: &ShownRun, now: Instant) -> Applied {
        let now = now.max(run.warmed_up() + Span::micros(1));
        let event = run.trace.event_at(now);
        // A fault precedes the events of its instant, but the user has already seen these.
        let at = now.max(run.trace.event(event).at + Span::micros(1));

        let mut scenario = run.scenario.clone();
        for (index, _, since) in active_faults(run, event) {
            match (self, &mut scenario.faults[index]) {
                (Input::Heal, Fault::Partition { lasting, .. }) => *lasting = Some(at.since(since)),
                (Input::Resume(paused), Fault::Pause { node, lasting, .. }) if node == paused => {
                    *lasting = at.since(since);
                }
                _ => {}
            }
        }
        if scenario.values.is_sandbox() && !matches!(self, Input::Set(..) | Input::Reseed) {
            discard_future(&mut scenario.faults, run, event, at);
        }

        match self {
            Input::Inject(fault) => {
                let is_timed = matches!(fault.injection_point(), Some(InjectionPoint::At(_)));
                let moved = fault.at_point(InjectionPoint::At(at)).filter(|_| is_timed);
                scenario.faults.push(moved.unwrap_or_else(|| fault.clone()));
            }
            Input::Add(key, value, operation) => {
                scenario.set(key, *value);
                let fault = operation_in(scenario.protocol, &scenario.protocol.topology(&scenario.values), operation);
                scenario.faults.extend(fault.and_then(|fault| fault.at_point(InjectionPoint::At(at))));
            }
            Input::Set(key, value) => scenario.set(key, *value),
            Input::Reseed => scenario.seed = scenario.seed.wrapping_add(1),
            Input::Resume(_) | Input::Heal => {}
        }
        Applied { scenario, at }
    }
}

fn discard_future(faults: &mut Vec<Fault>, run: &ShownRun, event: EventIndex, now: Instant) {
    let own = run.composition().own_inputs(&run.scenario);
    let mut injected = run.trace.injected.iter();
    faults.retain(|fault| {
        let first_step = injected.next().and_then(|steps| steps.first());
        match fault.injection_point() {
            _ if own.contains(fault) => true,
            Some(InjectionPoint::At(at)) => at < now,
            _ => first_step.is_some_and(|step| *step < run.end_of(event)),
        }
    });

    for fault in faults.iter_mut().filter(|fault| !own.contains(fault)) {
        if let Fault::Partition { at, lasting, .. } = fault {
            lasting.take_if(|lasting| *at + *lasting > now);
        }
    }
}
