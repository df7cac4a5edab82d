//! Suggested next faults: dropping an imminent message, crashing its sender or receiver, or restarting a node that is
//! down.

use crate::run::Run;
use faultline_sim::driver::{Choice, Driver, Next};
use faultline_sim::fault::{FAULTS_MAX, Fault, InjectionPoint};
use faultline_sim::recorder::Status;
use faultline_sim::schedule::{Scheduled, pace};
use faultline_sim::time::TICK;
use faultline_sim::trace::NodeId;

/// The most faults of each kind to list.
const DROPS_MAX: usize = 2;
const NODES_MAX: usize = 2;

/// The faults, each timed to precede every other event. A message is dropped when it would arrive.
pub fn suggested(run: &Run, driver: &Driver, listed: &[Choice]) -> Vec<Fault> {
    let world = driver.world();
    if run.scenario.faults.len() >= FAULTS_MAX {
        return Vec::new();
    }
    let messages = listed.iter().filter_map(|choice| match choice.action {
        Scheduled::Arrives(message) => Some(message),
        _ => None,
    });
    let datagrams = messages.filter(|message| !world.is_on_connection(message));
    let mut faults: Vec<Fault> = datagrams.take(DROPS_MAX).map(|message| Fault::Drop { message }).collect();

    let mut nodes: Vec<NodeId> = Vec::new();
    let acting = listed.iter().flat_map(|choice| match choice.action {
        Scheduled::Arrives(message) => [message.from, message.to],
        Scheduled::Fires { node, .. } | Scheduled::Syncs(node) | Scheduled::Disconnects { node, .. } => [node, node],
        Scheduled::Breaks { one, other } => [one, other],
    });
    for node in acting {
        if !nodes.contains(&node) && world.status(node) != Status::Down {
            nodes.push(node);
        }
    }
    let crashes = nodes
        .into_iter()
        .filter_map(|node| Some(Fault::Crash { node, injection_point: before_all(run, driver, node)? }));
    faults.extend(crashes.take(NODES_MAX));

    let down = (0..run.topology.nodes.len() as u8).map(NodeId).filter(|node| world.status(*node) == Status::Down);
    let restarts =
        down.filter_map(|node| Some(Fault::Restart { node, injection_point: before_all(run, driver, node)? }));
    faults.extend(restarts.take(NODES_MAX));
    faults
}

/// A trigger that precedes every other event. `None` if the next event is at another node at the same instant, because
/// timed faults precede all events of their instant.
fn before_all(run: &Run, driver: &Driver, node: NodeId) -> Option<InjectionPoint> {
    match driver.next() {
        Next::Act(act) if act.at > driver.now() => Some(InjectionPoint::At(act.at)),
        Next::Act(act) => act.anchor.filter(|anchor| anchor.node() == node).map(InjectionPoint::Before),
        Next::Fault { at, .. } => Some(driver.now() + TICK).filter(|soon| *soon < at).map(InjectionPoint::At),
        Next::End(_) => Some(InjectionPoint::At(driver.now() + pace(&run.topology))),
    }
}
