//! Fault budgets for model checking.

use faultline_sim::fault_kind::FaultKind;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::NodeId;

/// A limit on faults of one kind, optionally restricted to one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Allowance {
    pub allowed: FaultKind,
    /// The target of a node fault, either end of a message, or the node that a partition isolates.
    pub node: Option<NodeId>,
    /// For custom faults: only this one.
    pub custom_fault: Option<&'static str>,
    pub most: u8,
}

/// The most allowances that a budget may have.
pub const ALLOWANCES_MAX: usize = 14;

/// Which faults a search may use, and how many in all.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Budget {
    /// The most specific first, so that they are spent first.
    allowances: Vec<Allowance>,
    in_all: u8,
    has_free_restarts: bool,
    /// The nodes that neither crash nor lose power.
    spared: Vec<NodeId>,
}

/// The remaining budget, per allowance and in total.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Remaining {
    each: [u8; ALLOWANCES_MAX],
    in_all: u8,
}

/// The target of a fault.
#[derive(Clone, Copy)]
pub(super) enum Target<'a> {
    Node(NodeId),
    Message(NodeId, NodeId),
    Sides(&'a [Vec<NodeId>]),
}

impl Budget {
    /// These faults, and no more than `in_all` of them together. None if there are more than [`ALLOWANCES_MAX`].
    pub fn new(mut allowances: Vec<Allowance>, in_all: u8) -> Option<Budget> {
        sort_by_key(&mut allowances, |a| {
            (a.node.is_none(), a.custom_fault.is_none(), a.node, a.allowed, a.custom_fault)
        });
        (allowances.len() <= ALLOWANCES_MAX).then_some(Budget { allowances, in_all, ..Budget::default() })
    }

    /// Adds an allowance for any node. Does nothing if the budget already has [`ALLOWANCES_MAX`].
    #[must_use]
    pub fn with(self, allowed: FaultKind, most: u8) -> Budget {
        let more = Allowance { allowed, node: None, custom_fault: None, most };
        let allowances = self.allowances.iter().copied().chain([more]).collect();
        match Budget::new(allowances, self.in_all.saturating_add(most)) {
            Some(Budget { allowances, in_all, .. }) => Budget { allowances, in_all, ..self },
            None => self,
        }
    }

    /// A node that is down can always restart, and that counts as no fault. So no run in which it stays down refutes liveness.
    #[must_use]
    pub fn with_free_restarts(self) -> Budget {
        Budget { has_free_restarts: true, ..self }
    }

    /// These nodes neither crash nor lose power.
    #[must_use]
    pub fn sparing(self, spared: Vec<NodeId>) -> Budget {
        Budget { spared, ..self }
    }

    pub(super) fn has_free_restarts(&self) -> bool {
        self.has_free_restarts
    }

    pub(super) fn spared(&self) -> &[NodeId] {
        &self.spared
    }

    pub fn allowances(&self) -> &[Allowance] {
        &self.allowances
    }

    /// The limit on the total number of faults.
    pub fn in_all(&self) -> u8 {
        self.in_all
    }

    /// The unspent budget.
    pub(super) fn remaining(&self) -> Remaining {
        let mut each = [0; ALLOWANCES_MAX];
        for (remaining, allowance) in each.iter_mut().zip(&self.allowances) {
            *remaining = allowance.most.min(self.in_all);
        }
        Remaining { each, in_all: self.in_all }
    }
}

impl Target<'_> {
    fn is_at(self, node: NodeId) -> bool {
        match self {
            Target::Node(victim) => victim == node,
            Target::Message(from, to) => from == node || to == node,
            Target::Sides(sides) => sides.iter().any(|side| side[..] == [node]),
        }
    }
}

impl Remaining {
    /// The bit set of the kinds of which a fault is left.
    pub fn kinds(&self, budget: &Budget) -> u16 {
        let left = budget.allowances.iter().zip(self.each).filter(|(_, remaining)| *remaining > 0);
        left.fold(0, |kinds, (allowance, _)| kinds | 1 << allowance.allowed as u8)
    }

    /// The budget after a fault; none if the fault is not allowed.
    ///
    /// The first allowance that fits is charged, and no other is tried. If two overlap and neither contains the other,
    /// such as one for each end of a message, this can miss a run that fits the budget only when the second is charged.
    pub fn after(&self, allowed: FaultKind, key: &str, target: Target, budget: &Budget) -> Option<Remaining> {
        let stops_node = matches!(allowed, FaultKind::Crash | FaultKind::PowerLoss);
        if stops_node && budget.spared.iter().any(|node| target.is_at(*node)) {
            return None;
        }

        let fits = |(allowance, remaining): (&Allowance, u8)| {
            allowance.allowed == allowed
                && remaining > 0
                && allowance.node.is_none_or(|node| target.is_at(node))
                && allowance.custom_fault.is_none_or(|wanted| wanted == key)
        };
        let index = budget.allowances.iter().zip(self.each).position(fits)?;

        let mut after = *self;
        after.each[index] -= 1;
        after.in_all -= 1;
        // No allowance can be spent beyond the total, so clamping merges only budgets that allow the same faults.
        after.each.iter_mut().for_each(|remaining| *remaining = (*remaining).min(after.in_all));
        Some(after)
    }

    pub fn encoding(&self) -> [u8; ALLOWANCES_MAX + 1] {
        let mut bytes = [self.in_all; ALLOWANCES_MAX + 1];
        bytes[..ALLOWANCES_MAX].copy_from_slice(&self.each);
        bytes
    }
}
