//! The configuration of each slot. A membership change in slot i takes effect at slot i + α, where α is the window, so
//! a proposer has always applied every change that affects its slot.

use faultline_components::consensus::{Voters, majority};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;
use faultline_sim::sorted::SortedMap;

/// Configurations by their first slot. Empty on a server that has never started.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Groups(SortedMap<u32, NodeSet>);

impl Groups {
    pub fn of(members: NodeSet) -> Groups {
        let mut groups = Groups::default();
        groups.change(0, members);
        groups
    }

    /// Makes `members` the voters from slot `from`.
    pub fn change(&mut self, from: u32, members: NodeSet) {
        self.0.insert(from, members);
    }

    /// The slot's voters.
    pub fn at(&self, slot: u32) -> NodeSet {
        self.0.iter().rev().find(|(from, _)| **from <= slot).map_or(0, |(_, members)| *members)
    }

    /// The next slot at which the configuration changes.
    pub fn next_change(&self, slot: u32) -> Option<u32> {
        self.0.keys().copied().find(|from| *from > slot)
    }

    /// The slot's voters and, during a change, the next configuration. Each needs a majority.
    pub fn voters(&self, slot: u32) -> Voters {
        let next = self.next_change(slot).map_or(0, |from| self.at(from));
        Voters { groups: [self.at(slot), next], needed: majority }
    }

    /// All current and former members: removed servers still receive the log.
    pub fn all(&self) -> NodeSet {
        self.0.values().fold(0, |all, members| all | members)
    }
}
