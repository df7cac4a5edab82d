//! Quorums: a majority of one configuration, or of both configurations during joint consensus.

use super::majority;
use faultline_protocol::prelude::*;
use faultline_sim::network::{NODES_MAX, NodeSet};

/// A quorum rule over one or two sets of voters. An empty set is ignored.
#[derive(Clone, Copy, Debug)]
pub struct Voters {
    pub groups: [NodeSet; 2],
    /// The quorum size for a set of this many voters.
    pub needed: fn(usize) -> usize,
}

/// The result of a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tally {
    Won,
    /// Too many voters refused for a quorum to be possible.
    Lost,
    Pending,
}

impl Voters {
    /// A simple majority of `servers`.
    pub fn of(servers: NodeSet) -> Voters {
        Voters { groups: [servers, 0], needed: majority }
    }

    fn groups(&self) -> impl Iterator<Item = NodeSet> {
        self.groups.into_iter().filter(|group| *group != 0)
    }

    /// The result of a vote, given the responses so far.
    pub fn tally(&self, agreed: NodeSet, refused: NodeSet) -> Tally {
        let result = |group: NodeSet| {
            let needed = (self.needed)(count(group));
            match () {
                () if count(group & agreed) >= needed => Tally::Won,
                () if count(group & !refused) < needed => Tally::Lost,
                () => Tally::Pending,
            }
        };
        let worse = |one, other| if one == Tally::Lost || other == Tally::Won { one } else { other };
        self.groups().map(result).fold(Tally::Won, worse)
    }

    /// The highest value, such as a matchIndex, that a quorum has reached.
    pub fn reached(&self, by: impl Fn(NodeId) -> u32) -> u32 {
        let in_group = |group: NodeSet| {
            let all = &mut [0; NODES_MAX][..count(group)];
            all.iter_mut().zip(nodes(group)).for_each(|(value, node)| *value = by(node));
            all.sort_unstable_by(|one, other| other.cmp(one));
            (self.needed)(count(group)).checked_sub(1).and_then(|rank| all.get(rank)).copied().unwrap_or(0)
        };
        self.groups().map(in_group).min().unwrap_or(u32::MAX)
    }
}

/// The number of nodes in a set.
pub fn count(set: NodeSet) -> usize {
    set.count_ones() as usize
}

/// A set's nodes, in order.
pub fn nodes(set: NodeSet) -> impl Iterator<Item = NodeId> {
    (0..(NodeSet::BITS - set.leading_zeros()) as u8).map(NodeId).filter(move |node| set >> node.0 & 1 == 1)
}

/// Servers `first` to `last`, limited to those that exist.
pub fn numbered(first: u32, last: u32, servers: u8) -> NodeSet {
    (1..=servers).filter(|server| (first..=last).contains(&u32::from(*server))).fold(0, |all, server| all | 1 << server)
}

/// The set of one node.
pub const fn set(node: NodeId) -> NodeSet {
    1 << node.0
}
