//! Election and replication state of a server.
//!
//! Fast leader election picks the server with the newest history. Before serving, the winner needs a quorum to accept
//! its epoch and persist its history (Zab's *discovery* and *synchronisation*). Every quorum contains each committed
//! transaction, so a leader that is behind a follower steps down.

use super::message::{Proposal, Vote};
use super::sessions::Sessions;
use super::tree::Tree;
use super::{SessionId, Zxid};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// How long a server waits for a better candidate once a quorum agrees, and before it first repeats its vote
/// (`finalizeWait` in `FastLeaderElection`).
pub(crate) const FINALIZE_WAIT: Span = Span::millis(200);
/// The longest that it waits before it repeats its vote (`maxNotificationInterval`).
pub(crate) const REPEAT_MAX: Span = Span::seconds(60);

/// The delay before a follower retries its leader (`leaderConnectDelayDuringRetryMs` in `Learner`).
pub(crate) const JOIN_AGAIN: Span = Span::millis(100);

/// A server's state in the ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum ServerState {
    Looking(Looking),
    Following(Following),
    Leading(Leading),
}

/// The LOOKING state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Looking {
    pub round: u32,
    pub vote: Vote,
    /// The votes of this round, one's own among them.
    pub votes: SortedMap<NodeId, Vote>,
    /// The leaders of servers that are no longer looking.
    pub settled: SortedMap<NodeId, NodeId>,
    pub repeat_after: Span,
}

impl Looking {
    /// Begins a round with a vote for oneself.
    pub fn begin(round: u32, own: Vote) -> Looking {
        let votes = [(own.leader, own)].into_iter().collect();
        Looking { round, vote: own, votes, settled: SortedMap::new(), repeat_after: FINALIZE_WAIT }
    }

    /// The number of votes that match this server's.
    pub fn agreeing(&self) -> usize {
        self.votes.values().filter(|vote| **vote == self.vote).count()
    }

    /// The number of servers that follow a leader which confirms its role.
    pub(crate) fn settled_on(&self, leader: NodeId) -> usize {
        let says_so = self.settled.get(&leader) == Some(&leader);
        if says_so { self.settled.values().filter(|of| **of == leader).count() } else { 0 }
    }
}

/// The FOLLOWING state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Following {
    pub leader: NodeId,
    pub since: LocalTime,
    /// The time of the leader's last message.
    pub heard: LocalTime,
    /// Whether the leader has said that clients may be served.
    pub serving: bool,
    /// Sessions active since the last ping.
    pub touched: SortedSet<SessionId>,
}

impl Following {
    pub fn new(leader: NodeId, now: LocalTime) -> Following {
        Following { leader, since: now, heard: now, serving: false, touched: SortedSet::new() }
    }
}

/// The leader's Zab phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Phase {
    /// Until a quorum wants to follow.
    Gathering,
    /// Until a quorum has promised the epoch.
    Discovery,
    /// Until a quorum has its history.
    Synchronisation,
    Broadcast,
}

/// A follower's progress, as tracked by the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Stage {
    Asked {
        promised: u32,
    },
    Promised,
    /// It is sent everything that is proposed.
    Loading,
    Loaded,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Follower {
    pub stage: Stage,
    /// Whether it accepted the epoch for the first time; only then does it count.
    pub counts: bool,
    pub heard: LocalTime,
    /// The highest zxid acknowledged.
    pub accepted: Zxid,
}

/// The LEADING state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Leading {
    pub phase: Phase,
    pub since: LocalTime,
    pub epoch: u32,
    pub followers: SortedMap<NodeId, Follower>,
    /// The tree with all proposals applied, against which requests are validated.
    pub ahead: Tree,
    /// The last transaction proposed.
    pub proposed: Zxid,
    pub sessions: Sessions,
    /// The next session expiry check.
    pub expiry: Option<LocalTime>,
}

impl Leading {
    pub fn new(ahead: Tree, now: LocalTime) -> Leading {
        Leading {
            phase: Phase::Gathering,
            since: now,
            epoch: 0,
            followers: SortedMap::new(),
            proposed: ahead.last(),
            ahead,
            sessions: Sessions::default(),
            expiry: None,
        }
    }

    /// A standalone server skips discovery and keeps its epoch.
    pub fn alone(ahead: Tree, now: LocalTime) -> Leading {
        let epoch = ahead.last().epoch;
        Leading { phase: Phase::Broadcast, epoch, ..Leading::new(ahead, now) }
    }

    /// Counts the matching followers, plus the leader if `own`.
    pub fn count(&self, own: bool, matches: impl Fn(&Follower) -> bool) -> usize {
        usize::from(own) + self.followers.values().filter(|follower| matches(follower)).count()
    }

    /// The followers that have reached `stage`.
    pub fn at_least(&self, stage: Stage) -> Vec<NodeId> {
        let far = self.followers.iter().filter(|(_, follower)| follower.stage >= stage);
        far.map(|(node, _)| *node).collect()
    }

    /// Assigns the next zxid and applies the change to the speculative tree.
    pub fn number(&mut self, origin: Option<super::message::Origin>, change: super::tree::TreeChange) -> Proposal {
        self.proposed = self.proposed.next();
        self.ahead.apply(self.proposed, &change);
        Proposal { zxid: self.proposed, origin, change }
    }
}
