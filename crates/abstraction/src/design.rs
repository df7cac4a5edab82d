//! A program with its assumptions: what does not change during a proof.

use crate::bounds::{Bounds, Meter};
use faultline_lang::{Component, PropertyKind, Simplifications, Symbol, System};
use faultline_program::transport::accepts_connections;
use faultline_program::{Instance, ProgramNode};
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
    /// Whether a request to a node of the program can arrive more than once.
    pub(crate) has_duplicates: bool,
    /// One bit for each reduction.
    disabled: u32,
}

/// What can happen to a node.
#[derive(Clone)]
pub(crate) struct Role {
    pub can_crash: bool,
    /// Whether a power loss can undo a handler that has called `unique()`.
    can_skip_ids: bool,
    /// Whether it can undo a start after which the node has learnt of a failover.
    pub can_reroute: bool,
    /// Whether it only runs `main`, so that nothing changes it while it waits.
    pub is_client: bool,
    /// Whether the age of its tasks can matter.
    pub has_ordered_tasks: bool,
    /// Whether any node calls it on a connection.
    pub is_server: bool,
    pub actions: Vec<Symbol>,
}

/// None of these hides a state from the invariants, and only `Ids` and the [coarse](Reduction::COARSE) ones add any. Tests switch
/// them off to check that.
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
    /// A transaction that can no longer commit is rolled back at once, and any statement may fail as if it still held
    /// its locks. `SKIP LOCKED` may skip any row.
    ///
    /// It is not used with an `ordered` client, a foreign key, `next_id()`, a locking scan that can wait between two
    /// rows, or InnoDB's read uncommitted or serializable. Nor is it in InnoDB if a statement can wait in a secondary
    /// index, or changes a primary key.
    Rollbacks,
    /// A statement arrives only when it need not wait for a lock. It needs `Rollbacks`.
    ///
    /// In PostgreSQL it is not used above read committed, if a transaction frees a key, or if a locking statement uses
    /// a secondary index.
    Waits,
    /// A task that shares nothing with the others uses a component's response at once.
    ///
    /// It is not used with an `ordered` client or a Redis replica.
    Continuations,
    /// An idempotent write whose client has given up can arrive any number of times, like a datagram. It then needs no
    /// bound.
    ///
    /// It is not used with an `ordered` client or a Redis replica.
    Repeats,
    /// A task's slot follows from its request, so the order in which requests arrive is forgotten.
    Slots,
    /// `unique()` reuses an ID that is no longer stored anywhere, and states are compared up to the numbers of their
    /// IDs.
    ///
    /// It is not used if the program sorts, indexes, takes apart or spells out an ID.
    Ids,
    /// A failure has no message, unless the program can read one.
    Failures,
    /// A loop over a dict forgets the values, unless something else can still read them.
    LoopValues,
}

impl Reduction {
    pub const ALL: &[Reduction] = {
        use Reduction::*;
        &[
            Restarts,
            Quorums,
            Answers,
            Clients,
            Subsumption,
            TaskOrder,
            Queues,
            Rollbacks,
            Waits,
            Continuations,
            Repeats,
            Slots,
            Ids,
            Failures,
            LoopValues,
        ]
    };
    /// With these, a path need not be that of any run.
    pub const COARSE: &[Reduction] =
        &[Reduction::Rollbacks, Reduction::Waits, Reduction::Continuations, Reduction::Repeats];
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
        let mut design = Design { instance, system, topology, roles, observed, bounds, has_duplicates, disabled: 0 };
        for reduction in Reduction::ALL {
            if !design.admits(*reduction) {
                design = design.without(*reduction);
            }
        }
        design.simplify();
        Some(design)
    }

    #[must_use]
    pub fn without(mut self, reduction: Reduction) -> Design {
        self.disabled |= 1 << reduction as u8;
        if reduction == Reduction::Rollbacks {
            self.disabled |= 1 << Reduction::Waits as u8;
        }
        self.simplify();
        self
    }

    /// A copy that no search has run yet.
    pub(crate) fn fresh(&self) -> Option<Design> {
        let mut system = System::new(self.system.module.clone(), &self.system.arguments).ok()?;
        system.simplifications = self.system.simplifications;
        Some(Design {
            instance: self.instance.clone(),
            system,
            topology: self.topology.clone(),
            roles: self.roles.clone(),
            observed: self.observed.clone(),
            bounds: self.bounds.clone(),
            ..*self
        })
    }

    /// Whether a reduction can be sound and useful. A search can still meet something that rules it out.
    fn admits(&self, reduction: Reduction) -> bool {
        let system = &self.system;
        let has_component = self.nodes().any(|node| system.component(node).is_some());
        let is_pooled = has_component && system.assumed.ordered.is_empty();
        match reduction {
            Reduction::Rollbacks => is_pooled && self.nodes().any(|node| system.has_transactions(node)),
            // After a failover, where a request goes depends on when it is sent.
            Reduction::Continuations | Reduction::Repeats => is_pooled && !has_replica(system),
            Reduction::Ids => self.nodes().any(|node| system.may_take_ids(node)) && !system.mentions_id(),
            Reduction::Failures => !system.module.names_exception,
            _ => true,
        }
    }

    fn simplify(&mut self) {
        let mut simplifications = Simplifications::default();
        simplifications.reuses_ids = self.uses(Reduction::Ids);
        simplifications.hides_transactions = self.uses(Reduction::Rollbacks);
        simplifications.forgets_loop_values = self.uses(Reduction::LoopValues);

        // Slots number the sessions, and a database breaks ties by those numbers. With `Rollbacks`, either side can lose.
        for node in self.nodes() {
            let numbers_sessions = self.system.has_transactions(node) && !self.uses(Reduction::Rollbacks);
            if self.uses(Reduction::Slots) && !numbers_sessions && !self.is(node, Component::Database) {
                simplifications.spreads_tasks |= 1 << node;
            }
        }
        self.system.simplifications = simplifications;
    }

    /// A reused ID leaves no trace if it is skipped.
    pub(crate) fn can_skip_ids(&self, node: u8) -> bool {
        self.role(node).can_skip_ids && !self.uses(Reduction::Ids)
    }

    /// Whether a node is a `Database` whose transactions are rolled back early.
    pub(crate) fn rolls_back_early(&self, node: u8) -> bool {
        self.uses(Reduction::Rollbacks) && self.is(node, Component::Database)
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
        Role {
            can_reroute: can_crash && spec.has_disk() && spec.component.is_none() && has_replica(&instance.system),
            can_crash,
            is_server: accepts_connections(&instance.system, node),
            can_skip_ids: can_crash && spec.has_disk() && instance.system.may_take_ids(node),
            is_client: instance.system.has_only_main(node),
            has_ordered_tasks: spec.component.is_some() || instance.system.may_wait_until(node),
            actions: allowed.map(|(action, _)| *action).filter(|action| spec.actions.contains(action)).collect(),
        }
    }
}

/// Only a Redis replica is a component with an action.
fn has_replica(system: &System) -> bool {
    system.nodes.iter().any(|node| node.component.is_some() && !node.actions.is_empty())
}
