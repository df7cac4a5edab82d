//! What explains a counterexample: the steps that lead to the failure, and that the nearest passing runs do not take.

use crate::ShownRun;
use crate::outline::exchanges::route;
use crate::outline::order::Item;
use crate::outline::{Basis, Source};
use faultline_sim::trace::{EventIndex, NodeId, StepKind};

/// With more, the runs have too little in common for the difference to explain anything.
const STEPS_MAX: usize = 8;
/// More calls of one method between two nodes are polls or retries, which a fold tells better.
const CALLS_MAX: usize = 2;
/// An earlier event may explain the violation by what it fails to do.
const AFTERMATH_LATENCIES: u64 = 8;

/// The calls and timeouts that differ from the run with the fix, or from that without the last cause.
pub(super) fn of(source: Source) -> Vec<Item> {
    let run = source.run;
    let fixed = run.with_fix().map(|(_, fixed)| fixed);

    let mut items = Vec::new();
    for passing in fixed.into_iter().chain(run.without_last_cause()) {
        let steps = differing(source, passing);
        if steps.len() <= STEPS_MAX {
            items.extend(steps);
        }
    }
    items
}

fn differing(source: Source, passing: &ShownRun) -> Vec<Item> {
    let basis = Basis::bare(passing);
    let other = basis.source(passing, &[]);

    let mut steps = Vec::new();
    for (event, leads_to_failure) in (0..).zip(&source.diagnosis.causal_past) {
        if *leads_to_failure
            && let Some(step) = call_or_timeout(source, event)
            && source.is_surplus_to(step, other)
        {
            steps.push(step);
        }
    }
    steps
}

/// The call that ends or times out at an event, unless it is one of a loop.
fn call_or_timeout(source: Source, event: EventIndex) -> Option<Item> {
    let (request, item) = match source.kind(event) {
        StepKind::Deliver(message) | StepKind::Lose(message, _) => {
            if !source.is_request(message) || source.is_implied(message) {
                return None;
            }
            (message, Item::Send(message))
        }
        _ => (source.timed_out(event)?, Item::Local(event)),
    };

    let call = route(source.message(request));
    let count = source.sent_in(0..source.last + 1).filter(|it| route(source.message(*it)) == call).count();
    (count <= CALLS_MAX).then_some(item)
}

/// For each event up to the last row, whether a chain of messages leads from it to a node that the verdict names. Any event
/// may explain a liveness failure, by what it fails to do.
pub(super) fn causal_past(source: Source) -> Vec<bool> {
    let (Some(violation), Some(_)) = (source.invariant_violation(), &source.diagnosis.reason) else {
        return vec![true; source.last as usize + 1];
    };

    // For each node, the event up to which it matters.
    let mut horizons: Vec<Option<EventIndex>> = Vec::new();
    for node in (0..=u8::MAX).take(source.run.topology.nodes.len()).map(NodeId) {
        let is_named = source.diagnosis.names(node) || source.node_of(violation) == Some(node);
        horizons.push(is_named.then_some(violation));
    }

    let mut past = vec![false; violation as usize + 1];
    for event in (0..=violation).rev() {
        let matters = source.node_of(event).is_none_or(|node| horizons[node.index()] >= Some(event));
        past[event as usize] = matters && source.synced(event) <= Some(violation);
        if past[event as usize]
            && let StepKind::Deliver(message) = source.kind(event)
        {
            let horizon = &mut horizons[source.message(message).name.from.index()];
            *horizon = (*horizon).max(Some(source.sent(message)));
        }
    }
    past
}

impl Source<'_> {
    /// Whether an event comes too late to explain anything.
    pub(crate) fn is_aftermath(self, event: EventIndex) -> bool {
        if event > self.last {
            return true;
        }

        self.diagnosis.causal_past.get(event as usize) == Some(&false)
            && self.run.scenario.schedule.is_none()
            && self.at(self.last).since(self.at(event)) <= self.latencies(AFTERMATH_LATENCIES)
    }

    pub fn contrast(self) -> impl Iterator<Item = Item> {
        self.diagnosis.contrast.iter().copied()
    }
}
