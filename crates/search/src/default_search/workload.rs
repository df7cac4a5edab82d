//! Keeps a built-in protocol's workload going past its longest timeout.
//!
//! A timeout can change how every later request is served: a primary falls back to asynchronous replication, or is
//! replaced. A short workload is over by then, so the search also postpones the requests that follow a fault. It does
//! that by pausing the idle clients, which does not count as a fault.

use super::candidate::Candidate;
use super::sites::class_of;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{NodeId, Step, StepKind, Trace};
use std::collections::BTreeSet;

/// The timers at which a client sends a message.
fn requests<'a>(trace: &'a Trace, clients: &'a [NodeId]) -> impl Iterator<Item = Step> + 'a {
    let sends = |index: usize| {
        let mut effects = trace.steps[index + 1..].iter().take_while(|step| !step.kind.is_event());
        effects.any(|step| matches!(step.kind, StepKind::Send(_)))
    };
    let is_timer = |step: &Step| matches!(step.kind, StepKind::Fire(_)) && clients.contains(&step.node);
    trace.steps.iter().enumerate().filter(move |(index, step)| is_timer(step) && sends(*index)).map(|(_, step)| *step)
}

impl Candidate {
    /// The same, with the requests that follow its fault postponed until every timeout has expired but the fault still
    /// lasts. `None` if there are none, or if they continue that long anyway.
    ///
    /// `usual` has the classes of steps in the scenario's own run, which tell a new request from a retry.
    pub fn postponed(&self, trace: &Trace, clients: &[NodeId], usual: &BTreeSet<u64>, longest: Span) -> Option<Self> {
        let resumes: Instant = self.begins + Span::micros(longest.as_micros() / 16 * 15);
        let later: Vec<Step> = requests(trace, clients).filter(|step| step.at > self.begins).collect();
        if later.last()?.at >= resumes {
            return None;
        }

        let is_usual = |step: &&Step| class_of(trace, **step).is_some_and(|class| usual.contains(&class));
        let mut paused = BTreeSet::new();
        let next: Vec<&Step> = later.iter().filter(is_usual).filter(|step| paused.insert(step.node)).collect();
        let lasting = resumes.since(next.first()?.at);
        let pause = |step: &&Step| {
            Some(Fault::Pause {
                node: step.node,
                injection_point: InjectionPoint::Before(trace.anchor(step.kind)?),
                lasting,
            })
        };

        Some(Candidate {
            faults: next.iter().filter_map(pause).chain(self.faults.iter().cloned()).collect(),
            resumes: Some(resumes),
            ends: self.ends.max(later.last()?.at + lasting),
            is_open: false,
            is_promising: true,
            ..*self
        })
    }
}
