//! Lease expiry times, for measures. Expiry is not an event, so a trace shows it only at the next event; durations must
//! exclude that gap.

use super::Probe;
use super::message::Message;
use faultline_check::Finished;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, sort_by_key};
use faultline_sim::trace::{Ending, Stretch, Trace};

/// The leases that clients requested.
pub struct Ends(Vec<Lease>);

/// A requested lease, and its expiry if it was granted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Lease {
    end: Instant,
    requested: Instant,
    client: NodeId,
    server: NodeId,
}

impl Ends {
    pub fn of<P: Probe>(trace: &Trace) -> Ends {
        let mut started: SortedMap<NodeId, Instant> = SortedMap::new();
        let mut leases = Vec::new();
        for step in &trace.steps {
            match step.kind {
                StepKind::Start => drop(started.insert(step.node, step.at)),
                StepKind::Deliver(message) => {
                    let message = trace.message(message);
                    let since = started.get(&step.node).copied().unwrap_or(Instant::START);
                    let end = match message.payload.get() {
                        Some(Message::<P::Recipe>::Service(request)) => P::lease_end(request, step.at, since),
                        _ => None,
                    };
                    leases.extend(end.map(|end| Lease {
                        end,
                        requested: step.at,
                        client: message.name.from,
                        server: step.node,
                    }));
                }
                _ => {}
            }
        }
        sort_by_key(&mut leases, |lease| *lease);
        Ends(leases)
    }

    /// The end of a hold: the event that ended it, or its lease's expiry if that came after the previous event. With
    /// several servers, the hold ends when it loses its majority. `None` if it outlasts the run.
    pub fn over(&self, run: &Finished, hold: &Stretch) -> Option<Instant> {
        let trace = run.trace;
        let Some(event) = hold.to else { return self.expiry_after_last_event(run, hold) };
        let at = trace.event(event).at;
        let granted = trace.event(hold.from).at;
        let before = event.checked_sub(1).map_or(Instant::START, |before| trace.event(before).at);
        let from = self.0.partition_point(|lease| lease.end <= before);
        let to = self.0.partition_point(|lease| lease.end <= at);
        let ended = self.0.get(from..to).unwrap_or_default();
        let own: Vec<&Lease> =
            ended.iter().filter(|lease| lease.client == hold.node && lease.requested >= granted).collect();
        Some(majority_lost(&own).unwrap_or(at))
    }

    /// At quiescence nothing renews a lease any more, so it expires even beyond the time limit.
    fn expiry_after_last_event(&self, run: &Finished, hold: &Stretch) -> Option<Instant> {
        let granted = run.trace.event(hold.from).at;
        let own = || self.0.iter().filter(|lease| lease.client == hold.node && lease.requested >= granted);
        let is_renewed =
            |lease: &Lease| own().any(|other| other.server == lease.server && other.requested > lease.requested);
        let running: Vec<&Lease> = own().filter(|lease| lease.end > run.trace.end() && !is_renewed(lease)).collect();
        majority_lost(&running).filter(|end| run.ending == Ending::Quiescent || *end <= run.end())
    }
}

/// When no majority of these leases is left. They are sorted by their ends.
fn majority_lost(leases: &[&Lease]) -> Option<Instant> {
    leases.get(leases.len().saturating_sub(leases.len() / 2 + 1)).map(|lease| lease.end)
}
