//! Consensus protocols: single-decree Paxos, Multi-Paxos and Raft.
//!
//! - [`paxos::Paxos`] chooses one value.
//! - [`multi_paxos::MultiPaxos`] and [`raft::Raft`] replicate a log. Their quorums, membership changes and clients are
//!   in [`faultline_components::consensus`].
//!
//! [`comparison`] runs them under the same faults, and [`leaders`] compares leader election by consensus with election
//! by a distributed lock.
//!
//! Start reading at [`paxos`], the smallest, with its `acceptor.rs` and `proposer.rs`. Raft's handlers are in
//! `raft/server/`.
//!
//! Each protocol is a folder, whose `mod.rs` describes the problem and implements `Definition`. `CONTRIBUTING.md` lists
//! the other files. [`protocols`] lists the protocols for the catalogue.

mod assumptions;
pub mod comparison;
pub mod leaders;
mod multi_paxos;
mod paxos;
mod raft;
#[cfg(test)]
mod sandbox_tests;

faultline_protocol::family![paxos::Paxos, multi_paxos::MultiPaxos, raft::Raft,];

#[cfg(test)]
mod tests {
    faultline_testkit::family_helpers!(super::PROTOCOLS);
}
