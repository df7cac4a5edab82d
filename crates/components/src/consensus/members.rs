//! Cluster membership. Single-server changes and *joint consensus* both keep old and new majorities from being
//! disjoint.

use super::is_server;
use super::voters::{Voters, count, set};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;
use std::fmt;

/// The custom fault that starts a membership change at the leader.
pub const fn custom_fault(arguments: &'static [Argument]) -> CustomFault {
    CustomFault {
        key: "members",
        name: Text::new("Change membership", "变更成员"),
        help: Text::new(
            "The leader reconfigures the cluster to this range of servers, using the selected algorithm.",
            "Leader 按所选的变更方式，将集群成员变更为指定范围内的服务器。",
        ),
        applies: is_server,
        arguments,
    }
}

/// The first and last server of the new configuration.
pub const fn arguments(servers_max: u8) -> [Argument; 2] {
    [
        Argument::number("from", "from server", "起始编号", 1..=servers_max as u32),
        Argument::number("to", "to server", "结束编号", 1..=servers_max as u32),
    ]
}

pub const TERM: Term = term(
    "members",
    Text::new("reconfigure", "变更成员"),
    Text::new("An operator starts a membership change at the leader.", "运维人员在 Leader 上发起成员变更。"),
);

/// A cluster configuration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Members {
    pub voters: NodeSet,
    /// The old voters (C_old) during joint consensus, whose majority is also required.
    pub outgoing: NodeSet,
    /// Members that receive the log but don't vote.
    pub learners: NodeSet,
    /// Outgoing voters that become learners when joint consensus ends.
    pub demoted: NodeSet,
}

/// A change to one server: make it a voter, make it a learner, or remove it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MembershipChange {
    Vote(NodeId),
    Learn(NodeId),
    Leave(NodeId),
}

/// The reason that a change is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// No voter would remain.
    NoVoters,
    /// Changing several voters at once could create disjoint majorities.
    SeveralVoters,
    /// The configuration is already joint.
    AlreadyJoint,
    /// The configuration is not joint.
    NotJoint,
}

impl fmt::Display for Refusal {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Refusal::NoVoters => "no voter would remain",
            Refusal::SeveralVoters => "changing several voters at once requires joint consensus",
            Refusal::AlreadyJoint => "the configuration is already joint",
            Refusal::NotJoint => "the configuration is not joint",
        })
    }
}

impl std::error::Error for Refusal {}

impl Members {
    pub fn of(voters: NodeSet) -> Members {
        Members { voters, ..Members::default() }
    }

    /// The quorum rule, where `needed` gives the quorum size of a set of voters.
    pub fn deciding(&self, needed: fn(usize) -> usize) -> Voters {
        Voters { groups: [self.voters, self.outgoing], needed }
    }

    /// Whether this is a joint configuration (C_old,new).
    pub fn is_joint(&self) -> bool {
        self.outgoing != 0
    }

    /// All members, including learners.
    pub fn all(&self) -> NodeSet {
        self.voters | self.outgoing | self.learners
    }

    /// Applies a single-server change, which adds or removes at most one voter.
    pub fn changed(self, changes: &[MembershipChange]) -> Result<Members, Refusal> {
        if self.is_joint() {
            return Err(Refusal::AlreadyJoint);
        }
        let after = self.apply(changes)?;
        if count(self.voters ^ after.voters) > 1 { Err(Refusal::SeveralVoters) } else { Ok(after) }
    }

    /// Enters joint consensus, which allows any change.
    pub fn joint(self, changes: &[MembershipChange]) -> Result<Members, Refusal> {
        if self.is_joint() {
            return Err(Refusal::AlreadyJoint);
        }
        Members { outgoing: self.voters, ..self }.apply(changes)
    }

    /// Leaves joint consensus.
    pub fn settled(self) -> Result<Members, Refusal> {
        let settled = Members { outgoing: 0, demoted: 0, learners: self.learners | self.demoted, ..self };
        if self.is_joint() { Ok(settled) } else { Err(Refusal::NotJoint) }
    }

    fn apply(mut self, changes: &[MembershipChange]) -> Result<Members, Refusal> {
        for change in changes {
            let (MembershipChange::Vote(node) | MembershipChange::Learn(node) | MembershipChange::Leave(node)) =
                *change;
            let node = set(node);
            if let MembershipChange::Learn(_) = change
                && (self.learners | self.demoted) & node != 0
            {
                continue;
            }
            self.voters &= !node;
            self.learners &= !node;
            self.demoted &= !node;
            match change {
                MembershipChange::Vote(_) => self.voters |= node,
                MembershipChange::Learn(_) if self.outgoing & node != 0 => self.demoted |= node,
                MembershipChange::Learn(_) => self.learners |= node,
                MembershipChange::Leave(_) => {}
            }
        }
        if self.voters == 0 { Err(Refusal::NoVoters) } else { Ok(self) }
    }
}
