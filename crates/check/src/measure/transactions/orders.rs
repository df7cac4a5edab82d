//! Each order's request, result and durable decisions, read from a trace.

use crate::measure::Finished;
use faultline_sim::fault::Fault;
use faultline_sim::payload::{Outcome, Subject, Tone};
use faultline_sim::sorted::SortedMap;
use faultline_sim::time::Instant;
use faultline_sim::topology::Position;
use faultline_sim::trace::{LocalIndex, NodeId, StepKind};

pub(super) struct Order {
    /// When the client first sent it.
    pub requested: Instant,
    pub result: Option<Response>,
    /// In the order in which they became durable.
    pub decisions: Vec<Decision>,
}

/// The first result that reached the client.
#[derive(Clone, Copy)]
pub(super) struct Response {
    pub at: Instant,
    /// The length of the causal chain of the order's messages that ends in it.
    pub depth: u64,
}

pub(super) struct Decision {
    pub at: Instant,
    pub node: NodeId,
    pub outcome: Outcome,
}

impl Order {
    /// Each node's latest decision just after an instant.
    pub(crate) fn outcomes_at(&self, at: Instant) -> SortedMap<NodeId, Outcome> {
        let mut outcomes = SortedMap::new();
        for decision in self.decisions.iter().filter(|decision| decision.at <= at) {
            outcomes.insert(decision.node, decision.outcome);
        }
        outcomes
    }
}

/// `result` is the kind of message that gives the client an order's result.
pub(super) fn read(run: &Finished, result: &str) -> SortedMap<Subject, Order> {
    let mut orders = requests(run, result);
    add_decisions(run, &mut orders);
    orders
}

fn requests(run: &Finished, result: &str) -> SortedMap<Subject, Order> {
    let Finished { trace, topology, .. } = *run;
    let mut depth_of_message = vec![0u64; trace.messages.len()];
    // Subjects appear in ascending order, so insertions append.
    let mut depth_at: SortedMap<(Subject, NodeId), u64> = SortedMap::new();
    let mut orders: SortedMap<Subject, Order> = SortedMap::new();
    let mut client_started = Instant::START;

    for step in &trace.steps {
        let is_client = topology.nodes[step.node.index()].position == Position::Initiator;
        match step.kind {
            StepKind::Start if is_client => client_started = step.at,
            StepKind::Send(index) => {
                let subject = trace.message(index).name.subject;
                depth_of_message[index as usize] = 1 + depth_at.get(&(subject, step.node)).copied().unwrap_or(0);
                if is_client {
                    orders.entry(subject).or_insert(Order { requested: step.at, result: None, decisions: Vec::new() });
                }
            }
            StepKind::Deliver(index) => {
                let name = trace.message(index).name;
                let depth = depth_of_message[index as usize];
                let here = depth_at.entry((name.subject, step.node)).or_default();
                *here = depth.max(*here);

                // A client that has restarted does not know its earlier orders.
                if is_client
                    && name.kind == result
                    && let Some(order) = orders.get_mut(&name.subject)
                    && order.requested >= client_started
                {
                    order.result.get_or_insert(Response { at: step.at, depth });
                }
            }
            _ => {}
        }
    }
    orders
}

/// Replays each node's log: a record is durable once a later fsync completes, or once it survives a crash.
fn add_decisions(run: &Finished, orders: &mut SortedMap<Subject, Order>) {
    let Finished { trace, faults, .. } = *run;
    let mut unsynced: SortedMap<NodeId, Vec<LocalIndex>> = SortedMap::new();

    for step in &trace.steps {
        let log = unsynced.entry(step.node).or_default();
        let durable = match step.kind {
            StepKind::Write(record) => {
                log.push(record);
                continue;
            }
            StepKind::Durable(last) => log.iter().position(|record| *record == last).map_or(0, |position| position + 1),
            StepKind::Inject(fault) => match faults.get(usize::from(fault)) {
                Some(Fault::Crash { .. }) => log.len(),
                Some(Fault::PowerLoss { kept, .. }) => {
                    log.truncate(*kept as usize);
                    log.len()
                }
                _ => continue,
            },
            _ => continue,
        };

        for record in log.drain(..durable) {
            let payload = &trace.local(record).payload;
            if let Tone::Decision(outcome) = payload.tone()
                && let Some(order) = orders.get_mut(&payload.subject())
            {
                order.decisions.push(Decision { at: step.at, node: step.node, outcome });
            }
        }
    }
}
