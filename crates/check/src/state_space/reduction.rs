//! Switching on the reductions, and the conditions under which they are sound.

use super::{Allowance, StateSpace};
use crate::property::PropertyKind;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::renaming::Renaming;
use faultline_sim::trace::NodeId;
use std::fmt;

/// Why symmetry reduction would be unsound for a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asymmetry {
    /// Fewer than two nodes are interchangeable.
    Nodes,
    /// A cycle between permutations of states need not be a run.
    Liveness,
    /// Sleep sets rely on how a state, not one of its permutations, was first reached.
    PartialOrder,
    /// A crash or a pause can interrupt a broadcast, which reaches the nodes in a fixed order.
    InterruptedBroadcast,
    /// Not every permutation of a candidate partition is a candidate.
    Partition,
    /// The budget restricts a fault to this node.
    Target(NodeId),
}

impl fmt::Display for Asymmetry {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("symmetry reduction ")?;
        match self {
            Asymmetry::Nodes => formatter.write_str("needs at least two interchangeable nodes"),
            Asymmetry::Liveness => formatter.write_str("cannot check liveness properties"),
            Asymmetry::PartialOrder => formatter.write_str("cannot be combined with partial-order reduction"),
            Asymmetry::InterruptedBroadcast => formatter.write_str("is unsound with crashes or pauses"),
            Asymmetry::Partition => formatter.write_str("is unsound with partitions"),
            Asymmetry::Target(NodeId(node)) => write!(formatter, "is unsound with a fault restricted to node {node}"),
        }
    }
}

impl std::error::Error for Asymmetry {}

impl StateSpace {
    fn has_liveness(&self) -> bool {
        self.properties().iter().any(|property| property.kind == PropertyKind::Eventually)
    }

    /// Enables partial-order reduction with sleep sets: the same states, depths and counterexamples with fewer
    /// transitions. None if there is a liveness property, which needs every transition, or with symmetry reduction.
    pub fn with_partial_order_reduction(self) -> Option<StateSpace> {
        (!self.has_liveness() && self.store.renamings.is_empty())
            .then_some(StateSpace { uses_sleep_sets: true, ..self })
    }

    /// Enables symmetry reduction: states that differ only by a permutation of these nodes count as one. The search expands
    /// the first of them that it reaches, so counterexamples are still shortest runs.
    ///
    /// Roles and monitors must treat the nodes alike, and serialize their IDs through [`faultline_sim::renaming`].
    /// [`Options::exact`](crate::search::Options::exact) tells permutations apart again.
    ///
    /// Permuted states then have permuted successors and the same verdicts. Only the conditions in [`Asymmetry`] are
    /// checked: if a role, a monitor or the list of custom faults singles out one of the nodes, the search can miss a
    /// violation.
    pub fn with_symmetry(self, nodes: &[NodeId]) -> Result<StateSpace, Asymmetry> {
        let of_allowance = |allowance: &Allowance| match allowance.allowed {
            FaultKind::Crash | FaultKind::Pause => Some(Asymmetry::InterruptedBroadcast),
            FaultKind::Partition | FaultKind::OneWayPartition => Some(Asymmetry::Partition),
            _ => allowance.node.filter(|node| nodes.contains(node)).map(Asymmetry::Target),
        };

        let asymmetry = (nodes.len() < 2).then_some(Asymmetry::Nodes);
        let asymmetry = asymmetry.or(self.has_liveness().then_some(Asymmetry::Liveness));
        let asymmetry = asymmetry.or(self.uses_sleep_sets.then_some(Asymmetry::PartialOrder));
        // Sparing only some of the nodes restricts a power loss to the others.
        let is_spared = |node: &NodeId| self.budget.spared().contains(node);
        let exposed = nodes.iter().find(|node| !is_spared(node)).filter(|_| nodes.iter().any(is_spared));
        let asymmetry = asymmetry.or(exposed.copied().map(Asymmetry::Target));
        if let Some(asymmetry) = asymmetry.or(self.budget.allowances().iter().find_map(of_allowance)) {
            return Err(asymmetry);
        }

        let is_sharing = self.store.is_sharing();
        Ok(StateSpace { store: self.store.with(Renaming::all(nodes), is_sharing), memos: Default::default(), ..self })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_asymmetry_is_a_standard_error() {
        let error: Box<dyn std::error::Error + Send + Sync> = Asymmetry::Target(NodeId(2)).into();
        assert_eq!(error.to_string(), "symmetry reduction is unsound with a fault restricted to node 2");
    }
}
