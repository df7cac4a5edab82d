//! A program with its assumptions: what does not change during a proof.

use crate::bounds::{Bounds, Meter};
use faultline_lang::{Component, PropertyKind, Symbol, System};
use faultline_program::{Connections, Instance, ProgramNode};
use faultline_protocol::Assumptions;
use faultline_protocol::assumptions::DUPLICATES;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::time::Instant;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use std::sync::Arc;

/// How much of the run without faults is measured.
const MEASURED_EVENTS: u32 = 2_000;

pub struct Design {
    pub(crate) instance: Arc<Instance>,
    /// A copy of the instance's, so that a line which only an impossible run reaches does not count as covered.
    pub(crate) system: System,
    pub(crate) topology: Topology,
    pub(crate) roles: Vec<Role>,
    /// The names of the fields that invariants can read.
    pub(crate) observed: Vec<Symbol>,
    pub(crate) bounds: Bounds,
    pub(crate) connections: Connections,
    /// Whether a request to a node of the program can arrive more than once.
    pub(crate) has_duplicates: bool,
    /// One bit for each reduction.
    disabled: u16,
}

/// What can happen to a node.
pub(crate) struct Role {
    pub can_crash: bool,
    /// Whether a power loss can undo a handler that has called `unique()`.
    pub can_skip_ids: bool,
    /// Whether it can undo a start after which the node has learnt of a failover.
    pub can_reroute: bool,
    /// Whether it only runs `main`, so that nothing changes it while it waits.
    pub is_client: bool,
    /// Whether the age of its tasks can matter.
    pub has_ordered_tasks: bool,
    pub actions: Vec<Symbol>,
}

/// None of these changes which states the invariants see. Tests switch them off to check that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reduction {
    /// A crash and its restart are one step, unless an invariant can tell that the node is down.
    Restarts,
    /// A call to a group takes all its responses in one step.
    Quorums,
    /// A request that changes nothing is answered as soon as possible.
    Answers,
    /// A client skips a sleep that only delays its datagrams, and a response that has the effect of its timeout.
    Clients,
    /// A state is skipped if another differs from it only by further datagrams and awaited calls.
    Subsumption,
    /// A node forgets which of its tasks is older, unless that can matter.
    TaskOrder,
    /// A `Queue` ignores why a delivery has failed, and reuses the numbers of its messages unless an invariant reads it.
    Queues,
}

impl Reduction {
    pub const ALL: &[Reduction] = {
        use Reduction::*;
        &[Restarts, Quorums, Answers, Clients, Subsumption, TaskOrder, Queues]
    };
}

impl Design {
    /// `None` unless the nodes are a program's. Its run without faults is measured up to `until`.
    pub fn of(topology: &Topology, assumptions: &Assumptions, free_actions: u8, until: Instant) -> Option<Design> {
        let first = ProgramNode::of(&*topology.nodes.first()?.node)?;
        let instance = first.instance.clone();
        let module = &instance.system.module;
        let system = System::new(module.clone(), &instance.system.arguments).ok()?;

        let invariants = module.properties.iter().filter(|property| property.kind == PropertyKind::Always);
        let observed = invariants.flat_map(|invariant| module.fields_read_by(invariant)).collect();
        let roles = (0..system.nodes.len() as u8).map(|node| Role::of(&instance, assumptions, node)).collect();

        let has_duplicates = !assumptions.excluded.contains(&DUPLICATES);
        let mut meter = Meter::default();
        meter.counts_datagrams = !has_duplicates;
        let limits = Limits { events_max: MEASURED_EVENTS, ..Limits::default() };
        let mut driver = Driver::new(topology, 0, &[], until, limits).without_digest();
        while driver.advance(&mut meter).is_none() {}

        let bounds = Bounds::above(meter, assumptions.faults, free_actions);
        let topology = topology.clone();
        Some(Design {
            instance,
            system,
            topology,
            roles,
            observed,
            bounds,
            connections: first.connections,
            has_duplicates,
            disabled: 0,
        })
    }

    #[must_use]
    pub fn without(self, reduction: Reduction) -> Design {
        Design { disabled: self.disabled | 1 << reduction as u8, ..self }
    }

    pub(crate) fn uses(&self, reduction: Reduction) -> bool {
        self.disabled >> reduction as u8 & 1 == 0
    }

    pub(crate) fn nodes(&self) -> std::ops::Range<u8> {
        0..self.roles.len() as u8
    }

    pub(crate) fn role(&self, node: u8) -> &Role {
        &self.roles[usize::from(node)]
    }

    pub(crate) fn is(&self, node: u8, component: Component) -> bool {
        self.system.component(node) == Some(component)
    }

    pub(crate) fn is_observed(&self, node: u8) -> bool {
        self.system.nodes[usize::from(node)].fields.iter().any(|field| self.observed.contains(&field.name))
    }
}

impl Role {
    fn of(instance: &Instance, assumptions: &Assumptions, node: u8) -> Role {
        let spec = &instance.system.nodes[usize::from(node)];
        let can_crash = assumptions.reliable.iter().chain(&assumptions.clients).all(|it| *it != NodeId(node));
        let allowed = instance.actions.iter().filter(|(_, key)| !assumptions.excluded.contains(key));
        let has_replica = instance.system.nodes.iter().any(|it| it.component.is_some() && !it.actions.is_empty());
        Role {
            can_reroute: can_crash && spec.has_disk() && spec.component.is_none() && has_replica,
            can_crash,
            can_skip_ids: can_crash && spec.has_disk() && instance.system.may_take_ids(node),
            is_client: instance.system.has_only_main(node),
            has_ordered_tasks: spec.component.is_some() || instance.system.may_wait_until(node),
            actions: allowed.map(|(action, _)| *action).filter(|action| spec.actions.contains(action)).collect(),
        }
    }
}
