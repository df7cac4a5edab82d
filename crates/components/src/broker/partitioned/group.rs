//! A consumer group with generations. On a membership change, all members release their partitions and rejoin (eager
//! rebalancing). The next generation rejects offset commits from earlier ones.

use super::Partition;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;
use std::fmt;
use std::ops::Range;

#[derive(Clone, Debug, Serialize)]
pub struct Group {
    pub generation: u32,
    pub members: SortedSet<NodeId>,
    pub phase: Phase,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Phase {
    /// Waits until all members have joined, or their sessions have expired.
    Preparing {
        joined: SortedSet<NodeId>,
    },
    /// The new generation is not durable yet.
    Completing,
    Stable,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Refusal {
    /// UNKNOWN_MEMBER_ID: this consumer was removed from the group.
    #[word("unknown-member" = "unknown member", "已不在组内", "UNKNOWN_MEMBER_ID：这个消费者已被移出消费组。")]
    UnknownMember,
    /// ILLEGAL_GENERATION: the consumer's generation is stale.
    #[word("illegal-generation" = "stale generation", "generation 过期", "ILLEGAL_GENERATION：generation 已过期。")]
    IllegalGeneration,
    /// REBALANCE_IN_PROGRESS: release the partitions and rejoin.
    #[word("rebalancing", "重平衡中", "REBALANCE_IN_PROGRESS：需要释放分区并重新加入消费组。")]
    Rebalancing,
}

impl fmt::Display for Refusal {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Refusal::UnknownMember => "the consumer is not a member of the group",
            Refusal::IllegalGeneration => "the consumer's generation is stale",
            Refusal::Rebalancing => "the group is rebalancing",
        })
    }
}

impl std::error::Error for Refusal {}

impl Group {
    pub(crate) fn rebalance(&mut self) {
        let joined = match self.phase {
            Phase::Preparing { .. } => return,
            // They have received no assignment since joining.
            Phase::Completing => self.members.clone(),
            Phase::Stable => SortedSet::new(),
        };
        self.phase = Phase::Preparing { joined };
    }

    pub fn join(&mut self, member: NodeId) {
        self.members.insert(member);
        self.rebalance();
        if let Phase::Preparing { joined } = &mut self.phase {
            joined.insert(member);
        }
    }

    /// Begins the next generation if all members have joined, and returns whether it did.
    pub fn complete(&mut self) -> bool {
        let Phase::Preparing { joined } = &self.phase else { return false };
        let is_complete = !self.members.is_empty() && self.members.difference(joined).next().is_none();
        if is_complete {
            self.generation += 1;
            self.phase = Phase::Completing;
        }
        is_complete
    }

    /// Members can still commit offsets while a rebalance is being prepared.
    pub fn may_commit(&self, member: NodeId, generation: Option<u32>) -> Result<(), Refusal> {
        match generation {
            None if self.members.is_empty() => Ok(()),
            _ if !self.members.contains(&member) => Err(Refusal::UnknownMember),
            _ if generation != Some(self.generation) => Err(Refusal::IllegalGeneration),
            _ if self.phase == Phase::Completing => Err(Refusal::Rebalancing),
            _ => Ok(()),
        }
    }

    pub(crate) fn may_read(&self, member: NodeId, generation: u32) -> Result<(), Refusal> {
        self.may_commit(member, Some(generation))?;
        if self.phase == Phase::Stable { Ok(()) } else { Err(Refusal::Rebalancing) }
    }

    /// Range assignment, the default of Kafka and RocketMQ: contiguous partitions, with the remainder going to the
    /// first members.
    pub fn assignment(&self, partitions: u32) -> Vec<(NodeId, Range<Partition>)> {
        let members = self.members.len() as u32;
        let start = |index: u32| index * (partitions / members) + index.min(partitions % members);
        (0..).zip(self.members.iter()).map(|(index, member)| (*member, start(index)..start(index + 1))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::Refusal;

    #[test]
    fn a_refusal_is_an_error() {
        let error: Box<dyn std::error::Error + Send + Sync> = Refusal::Rebalancing.into();
        assert_eq!(error.to_string(), "the group is rebalancing");
    }
}
