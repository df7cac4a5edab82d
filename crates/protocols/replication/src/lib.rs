//! Replication protocols: primary/replica, CAP, quorums and CRDTs.

// Derived code names `::faultline::derived`.
extern crate faultline_protocol as faultline;

pub mod comparison;
pub mod components;
mod deprecated;
pub mod leader_follower;
pub mod merging_replicas;
pub mod partitioned_register;
pub mod quorum_store;
#[cfg(test)]
mod sandbox_tests;

faultline_protocol::family![
    leader_follower::LeaderFollower,
    partitioned_register::PartitionedRegister,
    quorum_store::QuorumStore,
    merging_replicas::MergingReplicas,
];

#[cfg(test)]
mod tests {
    faultline_testkit::family_helpers!(super::PROTOCOLS);
}
