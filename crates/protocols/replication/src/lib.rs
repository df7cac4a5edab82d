//! Replication protocols: primary/replica, CAP, quorums and CRDTs.
//!
//! | Protocol | Models |
//! | --- | --- |
//! | [`leader_follower::LeaderFollower`] | primary/replica replication, as in MySQL and PostgreSQL |
//! | [`partitioned_register::PartitionedRegister`] | a replicated register under a network partition (CAP) |
//! | [`quorum_store::QuorumStore`] | leaderless replication with read and write quorums |
//! | [`merging_replicas::MergingReplicas`] | conflict-free replicated data types |
//!
//! [`components::register`] is a register's client, with an online check of linearizability and session guarantees that
//! is validated against the general linearizability checker. [`components::causality`] has version vectors.
//! [`comparison`] runs the strategies under the same partition. Start reading at [`components::register`], and then at
//! [`partitioned_register`].
//!
//! Each protocol is a folder, whose `mod.rs` describes the problem and implements `Definition`. `CONTRIBUTING.md` lists
//! the other files. [`protocols`] lists the protocols for the catalogue.

pub mod comparison;
pub mod components;
mod leader_follower;
mod merging_replicas;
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
