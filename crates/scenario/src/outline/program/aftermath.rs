//! The events just before a program violates an invariant that come too late to take part in that.

use crate::outline::Source;
use crate::outline::order::is_late;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};

/// An earlier event may explain the violation by what it fails to do.
const AFTERMATH_LATENCIES: u64 = 8;
/// More requests after the last change are polls.
const ATTEMPTS_MAX: usize = 3;

/// Those from which no chain of messages leads to a node that the verdict names.
pub(super) fn of(source: Source) -> Vec<EventIndex> {
    let Some(violation) = source
        .invariant_violation()
        .filter(|_| source.run.scenario.schedule.is_none() && source.diagnosis.reason.is_some())
    else {
        return Vec::new();
    };

    // Nodes, each with an event up to which it matters.
    let nodes = (0..=u8::MAX).take(source.run.topology.nodes.len()).map(NodeId);
    let named = nodes.filter(|node| source.diagnosis.names(*node)).chain(source.node_of(violation));
    let mut horizons: Vec<(NodeId, EventIndex)> = named.map(|node| (node, violation)).collect();

    let since = |event: EventIndex| source.at(violation).since(source.at(event));
    let mut idle = Vec::new();
    for event in (0..=violation).rev().take_while(|event| since(*event) <= source.latencies(AFTERMATH_LATENCIES)) {
        let Some(node) = source.node_of(event) else { continue };
        let is_unsynced = source.synced(event) > Some(violation);
        if is_unsynced || !horizons.iter().any(|(own, last)| *own == node && event <= *last) {
            idle.push(event);
        } else if let StepKind::Deliver(message) = source.kind(event) {
            horizons.push((source.message(message).name.from, source.sent(message)));
        }
    }
    idle
}

impl Source<'_> {
    /// A liveness failure settles with a last change, but what the caller makes of the response may be its cause.
    pub fn end_of_last_exchange(self) -> EventIndex {
        let request = self.handled(self.last).filter(|_| self.violation() != self.invariant_violation());
        let response = request.and_then(|request| self.response_to(request)).filter(|it| !is_late(self, *it));
        response.and_then(|response| self.ends(response).next()).unwrap_or(0).max(self.last)
    }

    /// The last arrival of a request at the node of that change, if only a few follow it. Ignoring them may be the cause.
    pub fn last_attempt(self) -> Option<EventIndex> {
        self.violation().filter(|_| self.invariant_violation().is_none())?;
        let node = self.node_of(self.last).filter(|node| self.component(*node).is_none())?;
        let requests: Vec<_> = self.sent_in(self.last..self.run.len()).filter(|it| self.is_request(*it)).collect();

        let arrivals = requests.iter().filter(|it| !self.is_lost(**it)).flat_map(|it| self.ends(*it));
        let ignored = arrivals.filter(|end| self.node_of(*end) == Some(node) && !self.assigns(*end));
        ignored.max().filter(|_| requests.len() <= ATTEMPTS_MAX)
    }

    /// Whether an event comes too late to explain anything.
    pub fn is_aftermath(self, event: EventIndex) -> bool {
        event > self.last || self.diagnosis.aftermath.contains(&event)
    }
}
