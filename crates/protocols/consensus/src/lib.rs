//! Consensus protocols: single-decree Paxos, Multi-Paxos and Raft.

// Derived code names `::faultline::derived`.
extern crate faultline_protocol as faultline;

mod assumptions;
pub mod comparison;
mod deprecated;
pub mod leaders;
pub mod multi_paxos;
pub mod paxos;
pub mod raft;
#[cfg(test)]
mod sandbox_tests;

faultline_protocol::family![paxos::Paxos, multi_paxos::MultiPaxos, raft::Raft,];

#[cfg(test)]
mod tests {
    faultline_testkit::family_helpers!(super::PROTOCOLS);
}
