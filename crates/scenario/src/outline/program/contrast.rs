//! What explains a counterexample: the steps that lead to the failure, and that the nearest passing runs do not take.

use crate::outline::exchanges::route;
use crate::outline::order::Item;
use crate::outline::{Basis, Source};
use crate::run::Run;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};

/// With more, the runs have too little in common for the difference to explain anything.
const STEPS_MAX: usize = 8;
/// More calls of one method between two nodes are polls or retries, which a fold tells better.
const CALLS_MAX: usize = 2;
/// An earlier event may explain the violation by what it fails to do.
const AFTERMATH_LATENCIES: u64 = 8;

/// The calls and timeouts that differ from the run with the fix, or from that without the last cause.
pub(super) fn of(source: Source) -> Vec<Item> {
    let run = source.run;
    let passing = run.with_fix().map(|(_, fixed)| fixed).into_iter().chain(run.without_last_cause());
    passing.map(|passing| differing(source, passing)).filter(|it| it.len() <= STEPS_MAX).flatten().collect()
}

fn differing(source: Source, passing: &Run) -> Vec<Item> {
    let basis = Basis::bare(passing);
    let other = basis.source(passing, &[]);

    let is_loop = |request: MessageIndex| {
        let calls = source
            .sent_in(0..source.last + 1)
            .filter(|it| route(source.message(*it)) == route(source.message(request)));
        calls.count() > CALLS_MAX
    };
    let step = |event: EventIndex| match source.kind(event) {
        StepKind::Deliver(message) | StepKind::Lose(message, _) => {
            let is_call = source.is_request(message) && !source.is_implied(message);
            (is_call && !is_loop(message)).then_some(Item::Send(message))
        }
        _ => source.timed_out(event).filter(|request| !is_loop(*request)).map(|_| Item::Local(event)),
    };
    let steps =
        (0..).zip(&source.diagnosis.causal_past).filter(|(_, leads)| **leads).filter_map(|(event, _)| step(event));
    steps.filter(|item| source.is_surplus_to(*item, other)).collect()
}

/// For each event up to the last row, whether a chain of messages leads from it to a node that the verdict names. Any event
/// may explain a liveness failure, by what it fails to do.
pub(super) fn causal_past(source: Source) -> Vec<bool> {
    let Some(violation) = source.invariant_violation().filter(|_| source.diagnosis.reason.is_some()) else {
        return vec![true; source.last as usize + 1];
    };

    // For each node, the event up to which it matters.
    let nodes = (0..=u8::MAX).take(source.run.topology.nodes.len()).map(NodeId);
    let is_named = |node| source.diagnosis.names(node) || source.node_of(violation) == Some(node);
    let mut horizons: Vec<Option<EventIndex>> = nodes.map(|node| is_named(node).then_some(violation)).collect();

    let mut past = vec![false; violation as usize + 1];
    for event in (0..=violation).rev() {
        let matters = source.node_of(event).is_none_or(|node| horizons[node.index()] >= Some(event));
        past[event as usize] = matters && source.synced(event) <= Some(violation);
        if let (true, StepKind::Deliver(message)) = (past[event as usize], source.kind(event)) {
            let horizon = &mut horizons[source.message(message).name.from.index()];
            *horizon = (*horizon).max(Some(source.sent(message)));
        }
    }
    past
}

impl Source<'_> {
    /// Whether an event comes too late to explain anything.
    pub fn is_aftermath(self, event: EventIndex) -> bool {
        let is_idle = || {
            self.diagnosis.causal_past.get(event as usize) == Some(&false)
                && self.run.scenario.schedule.is_none()
                && self.at(self.last).since(self.at(event)) <= self.latencies(AFTERMATH_LATENCIES)
        };
        event > self.last || is_idle()
    }

    pub fn contrast(self) -> impl Iterator<Item = Item> {
        self.diagnosis.contrast.iter().copied()
    }
}
