//! The view model of a replicated log and its quorums.

use super::Lease;
use crate::trace::NodeId;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// The replicas of one log, side by side.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Logs {
    pub title: Text,
    /// The protocol's name for an epoch: "term", "round", "epoch".
    pub epochs: Text,
    pub servers: Vec<ServerLog>,
    /// Quorums of votes or of replicated entries.
    pub quorums: Vec<Quorum>,
    /// The index, from 1, of the first committed entry that now differs on some server.
    pub broken: Option<u32>,
}

/// A term, ballot or epoch. Entries of one epoch have one colour.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Epoch {
    /// From 1, in order; 0 if there was none yet.
    pub number: u32,
    /// Its display name: "3", "2.1".
    pub name: String,
}

impl Epoch {
    /// An epoch named by its number.
    pub fn of(number: u32) -> Epoch {
        Epoch { number, name: number.to_string() }
    }
}

/// One server's replica of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServerLog {
    pub node: NodeId,
    /// The role.
    pub role: ServerRole,
    /// The newest epoch that it knows.
    pub epoch: Epoch,
    /// The number of entries compacted into a snapshot.
    pub snapshot: u32,
    /// The entries after the snapshot. A hole is `None`.
    pub entries: Vec<Option<LogEntry>>,
    /// The number of entries applied to the state machine.
    pub applied: u32,
    /// Its leader lease.
    pub lease: Option<Lease>,
}

/// A server's role in the replication group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ServerRole {
    Follows,
    Leads,
    /// A candidate.
    Asks,
    /// A learner: it receives the log but does not vote.
    Learns,
    /// Removed from the configuration.
    Left,
    Down,
}

/// An entry of one server's log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogEntry {
    pub epoch: Epoch,
    /// Its value, if it is short enough to show. Otherwise the epoch is shown.
    pub value: Option<String>,
    pub state: EntryState,
    /// Whether it was added in this step.
    pub is_new: bool,
}

/// An entry's replication state on its server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum EntryState {
    /// It conflicts with the leader's entry and will be overwritten.
    Conflicting,
    InMemory,
    OnDisk,
    /// The server knows that it is committed.
    Decided,
}

/// A set of servers that agree on a vote or an entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quorum {
    pub on: QuorumOn,
    pub servers: Vec<NodeId>,
    /// Whether it is decisive. If not, it is shown because it looks as if it were.
    pub decides: bool,
    /// A short label: "elected by 3 of 5".
    pub text: Text,
}

/// What servers agree on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum QuorumOn {
    /// Votes and promises.
    Epoch,
    /// The entries up to and including this index, from 1.
    Entry(u32),
}
