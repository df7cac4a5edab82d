//! The space of a model check with the tables that its states refer to.

use super::local::Local;
use super::monitors::{Monitors, Observer};
use super::moves::{InFlight, Injection};
use super::space::{Observations, Space, Time};
use super::state::State;
use super::tables::Tables;
use super::timing::Zones;
use super::ttl;
use crate::budget::Remaining;
use crate::watch::Watch;
use faultline_check::{IdMap, Property};
use faultline_scenario::assumptions::breach;
use faultline_sim::fingerprint::Hasher;
use faultline_sim::name::MessageName;
use faultline_sim::payload::{Payload, Subject};
use faultline_sim::trace::NodeId;

/// What running a handler, running the monitors and computing a zone cost, in memoised transitions.
const HANDLER_COST: u64 = 40;
const EVALUATION_COST: u64 = 6;
const ZONE_COST: u64 = 2;

pub(super) type BudgetId = u32;

pub(super) struct Model {
    pub space: Space,
    pub seen: Observations,
    pub tables: Tables,
    pub zones: Zones,
    pub observer: Observer,
    /// Only while a counterexample is named.
    pub ordinals: Option<Ordinals>,
    /// The unspent budgets, each with the hash of its scarce kinds.
    budgets: Vec<(Remaining, u64)>,
    spending: IdMap<(BudgetId, Injection), Option<BudgetId>>,
}

/// How many messages and records of each kind and subject the nodes have sent and written.
#[derive(Default)]
pub(super) struct Ordinals(IdMap<(NodeId, Option<NodeId>, &'static str, Subject), u16>);

impl Ordinals {
    /// Of a node's messages to a receiver, or else of its records.
    pub fn count(&mut self, node: NodeId, to: Option<NodeId>, payload: &dyn Payload) -> &mut u16 {
        self.0.entry((node, to, payload.kind(), payload.subject())).or_default()
    }

    /// How many records a node has written.
    pub fn records(&self, node: NodeId) -> u16 {
        self.0.iter().filter(|((own, to, ..), _)| (*own, *to) == (node, None)).map(|(_, count)| count).sum()
    }
}

impl Model {
    pub fn new(space: Space, seen: Observations) -> Model {
        Model {
            space,
            seen,
            tables: Tables::default(),
            zones: Zones::new(),
            observer: Observer::default(),
            ordinals: None,
            budgets: Vec::new(),
            spending: IdMap::default(),
        }
    }

    /// Prepares a search of the `open` properties with what has been observed so far.
    pub fn specialise(&mut self, open: &[bool], faults: u8) {
        self.space.specialise(&self.seen, faults);
        self.observer.clear();
        self.observer.open = open.to_vec();
        self.spending.clear();
    }

    /// The state in which every node is about to start.
    pub fn initial(&mut self, properties: &[&'static Property], faults: u8) -> State {
        let specs = self.space.nodes().zip(&self.space.topology.nodes);
        let may_have_ttls = self.space.is_program() && matches!(self.space.time, Time::Symbolic);
        let locals = specs.map(|(node, spec)| {
            self.tables.intern_local(node, Local::new(spec.node.clone(), may_have_ttls && ttl::applies_to(&*spec.node)))
        });
        let locals = locals.collect();

        let monitors = Monitors::new(Watch::new(properties).branch(&self.observer.open), 0);
        State::new(
            locals,
            monitors,
            self.intern(self.space.faults.budget.left(faults)),
            faults,
            self.space.faults.free_actions,
        )
    }

    pub fn remaining(&self, budget: BudgetId) -> &Remaining {
        &self.budgets[budget as usize].0
    }

    /// See [`Remaining::hash_scarce_kinds`].
    pub fn scarce_kinds(&self, budget: BudgetId) -> u64 {
        self.budgets[budget as usize].1
    }

    /// The budget after a fault, if the budget and the assumptions allow it.
    pub fn spend(&mut self, budget: BudgetId, injection: Injection) -> Option<BudgetId> {
        // An injection refers to a cut by its index, so `specialise` clears this memo when it lists the cuts again.
        if let Some(known) = self.spending.get(&(budget, injection)) {
            return *known;
        }

        let name = |InFlight { from, to, .. }| MessageName { to, kind: "", subject: Subject::NONE, from, ordinal: 1 };
        let fault =
            Some(injection.fault(&self.space, name)).filter(|it| breach(&self.space.faults.assumptions, it).is_none());
        let left = fault.and_then(|fault| self.remaining(budget).after(&fault, &self.space.faults.budget));
        let left = left.map(|left| self.intern(left));
        self.spending.insert((budget, injection), left);
        left
    }

    /// Budgets that allow the same faults share an ID.
    fn intern(&mut self, remaining: Remaining) -> BudgetId {
        let known = self.budgets.iter().position(|(other, _)| other.numbers().eq(remaining.numbers()));
        known.unwrap_or_else(|| {
            let mut hasher = Hasher::fast();
            remaining.hash_scarce_kinds(&mut hasher);
            self.budgets.push((remaining, hasher.finish()));
            self.budgets.len() - 1
        }) as BudgetId
    }

    /// The cost of filling the tables, in memoised transitions.
    pub fn work(&self) -> u64 {
        self.tables.handlers * HANDLER_COST
            + self.observer.evaluations * EVALUATION_COST
            + self.zones.changes() * ZONE_COST
    }

    /// Frees the tables. No state is valid afterwards.
    pub fn free(&mut self) {
        self.tables = Tables::default();
        self.zones = Zones::new();
        self.observer = Observer::default();
    }

    /// An estimate.
    pub fn bytes(&self) -> u64 {
        self.tables.bytes + self.zones.bytes + self.observer.bytes()
    }
}
