//! Injection points: between a node's steps, and between the instants at which anything happens.

use crate::budget::{Budget, Remaining};
use faultline_protocol::Protocol;
use faultline_protocol::protocol::{Argument, ArgumentKind};
use faultline_sim::cuts::{self, Sides};
use faultline_sim::driver::Driver;
use faultline_sim::fault::{Fault, Place};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::name::MessageName;
use faultline_sim::recorder::Status;
use faultline_sim::time::{Instant, Span};
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use std::collections::BTreeSet;

/// How many upcoming deadlines a clock jump or a delayed connection targets.
const DEADLINES_MAX: usize = 8;

/// A jump of the wall clock that passes every lease: one hour, in microseconds.
const FAR_JUMP_MICROS: i64 = 3_600_000_000;

/// The smallest unit of virtual time.
pub(super) const TICK: Span = Span::micros(1);

/// The generator of candidate faults.
pub(super) struct Places {
    protocol: &'static dyn Protocol,
    topology: Topology,
    pub budget: Budget,
    cuts: Vec<Sides>,
    one_way_cuts: Vec<Sides>,
    /// The end of the injection window.
    pub to: Instant,
    /// Longer than any run: the placeholder duration of an open fault.
    pub forever: Span,
}

impl Places {
    pub fn new(
        protocol: &'static dyn Protocol,
        topology: Topology,
        budget: Budget,
        until: Span,
        to: Instant,
    ) -> Places {
        let count = topology.nodes.len();
        let (cuts, one_way_cuts) = (cuts::both_ways(count), cuts::one_way(count));
        Places { protocol, topology, budget, cuts, one_way_cuts, to, forever: until + Span::seconds(1) }
    }

    /// The faults that can be injected into a node at this point.
    pub fn at_node(
        &self,
        node: NodeId,
        place: Place,
        driver: &Driver,
        left: &Remaining,
        subjects: &Subjects,
    ) -> Vec<Fault> {
        let allows = |kind| left.has(kind, &self.budget);
        let world = driver.world();
        let status = world.status(node);
        let mut faults = Vec::new();
        if status != Status::Down {
            if allows(FaultKind::Crash) {
                faults.push(Fault::Crash { node, place });
            }
            if allows(FaultKind::PowerLoss) {
                let unsynced = world.unsynced(node) as u32;
                faults.extend((0..unsynced.max(1)).map(|kept| Fault::PowerLoss { node, place, kept }));
            }
        }
        if status == Status::Running && allows(FaultKind::Pause) {
            faults.push(Fault::Pause { node, place, lasting: self.forever });
        }
        if status == Status::Running && allows(FaultKind::ClockJump) {
            faults.extend(jumps(driver).into_iter().map(|by_micros| Fault::ClockJump { node, place, by_micros }));
        }
        if status != Status::Paused && allows(FaultKind::Intervention) {
            let all = interventions(self.protocol, &self.topology, node, subjects);
            let fault = |(key, arguments)| Fault::Intervention { node, place, key, arguments };
            faults.extend(all.into_iter().map(fault));
        }
        faults
    }

    /// Partitions and restarts between two instants: `early` is just after the first, `late` just before the second.
    pub fn between(&self, early: Instant, late: Option<Instant>, driver: &Driver, left: &Remaining) -> Vec<Fault> {
        let allows = |kind| left.has(kind, &self.budget);
        let mut faults = Vec::new();
        if allows(FaultKind::Restart) {
            let down = |node: &NodeId| driver.world().status(*node) == Status::Down;
            for node in (0..self.topology.nodes.len() as u8).map(NodeId).filter(down) {
                let instants = [Some(early), late].into_iter().flatten();
                faults.extend(instants.map(|at| Fault::Restart { node, place: Place::At(at) }));
            }
        }
        for (kind, cuts) in [(FaultKind::Partition, &self.cuts), (FaultKind::OneWayPartition, &self.one_way_cuts)] {
            if allows(kind) {
                let one_way = kind == FaultKind::OneWayPartition;
                let cut =
                    |groups: &Sides| Fault::Partition { groups: groups.clone(), one_way, at: early, lasting: None };
                faults.extend(cuts.iter().map(cut));
            }
        }
        faults
    }

    /// Whether a candidate within this budget may be sized by the [`deadlines`].
    pub fn reads_deadlines(&self, left: &Remaining) -> bool {
        left.has(FaultKind::ClockJump, &self.budget) || left.has(FaultKind::Delay, &self.budget)
    }

    /// The faults for a message that is about to be sent.
    pub fn on_message(&self, message: MessageName, connected: bool, driver: &Driver, left: &Remaining) -> Vec<Fault> {
        let allows = |kind| left.has(kind, &self.budget);
        let mut faults = Vec::new();
        if allows(FaultKind::Drop) && !connected {
            faults.push(Fault::Drop { message });
        }
        if allows(FaultKind::Duplicate) && !connected {
            faults.push(Fault::Duplicate { message, after: self.forever });
        }
        if allows(FaultKind::Delay) {
            if connected {
                // Later messages on the connection queue behind it, so the delay must be fixed at send time.
                let past = |at: &Instant| Fault::Delay { message, by: at.since(driver.now()) + TICK };
                faults.extend(deadlines(driver).iter().map(past));
            } else {
                faults.push(Fault::Delay { message, by: self.forever });
            }
        }
        faults
    }
}

/// The protocol-specific faults at a node, with arguments taken from a run's subjects.
pub(crate) fn interventions(
    protocol: &'static dyn Protocol,
    topology: &Topology,
    node: NodeId,
    subjects: &Subjects,
) -> Vec<(&'static str, Vec<u32>)> {
    let mut found = Vec::new();
    for intervention in protocol.interventions().iter().filter(|declared| (declared.applies)(node, topology)) {
        let mut all: Vec<Vec<u32>> = vec![Vec::new()];
        for argument in intervention.arguments {
            let values = subjects.values_of(argument);
            let with =
                |given: &Vec<u32>| values.iter().map(|value| [&given[..], &[*value]].concat()).collect::<Vec<_>>();
            all = all.iter().flat_map(with).collect();
        }
        found.extend(all.into_iter().map(|arguments| (intervention.key, arguments)));
    }
    found
}

/// Upcoming deadlines, nearest first.
fn deadlines(driver: &Driver) -> Vec<Instant> {
    let mut deadlines: Vec<Instant> = driver.world().dues().filter(|at| *at > driver.now()).collect();
    deadlines.dedup();
    deadlines.truncate(DEADLINES_MAX);
    deadlines
}

/// Clock jumps to just before and after each deadline, as far backwards, and far in both directions.
fn jumps(driver: &Driver) -> Vec<i64> {
    let mut jumps: Vec<i64> = vec![FAR_JUMP_MICROS, -FAR_JUMP_MICROS];
    for due in deadlines(driver) {
        let ahead = due.since(driver.now()).as_micros() as i64;
        jumps.extend([ahead + 1, ahead - 1, -ahead]);
    }
    jumps.retain(|jump| *jump != 0);
    jumps
}

/// The subjects of the run's messages and records so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Subjects(pub BTreeSet<u32>);

impl Subjects {
    fn values_of(&self, argument: &Argument) -> Vec<u32> {
        let (minimum, maximum) = (argument.minimum, argument.maximum);
        match argument.kind {
            ArgumentKind::Subject => {
                self.0.iter().copied().filter(|value| (minimum..=maximum).contains(value)).collect()
            }
            ArgumentKind::Number if minimum == maximum => vec![minimum],
            ArgumentKind::Number => vec![minimum, maximum],
        }
    }
}
