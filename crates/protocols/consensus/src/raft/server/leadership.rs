//! Volatile state on leaders: follower progress, heartbeat rounds, pending reads and the lease.

use super::super::progress::Progress;
use faultline_components::consensus::voters::set;
use faultline_components::consensus::{Request, Tally, Voters};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;
use faultline_sim::sorted::SortedMap;

/// The leader's view of one follower.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Follower {
    pub progress: Progress,
    /// When it last responded.
    pub heard: LocalTime,
    /// The latest heartbeat round that it responded to.
    pub round: u32,
}

/// A ReadIndex request, waiting for a quorum to confirm leadership.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct PendingRead {
    pub request: Request,
    /// The follower that will serve the read, or `None` for the leader.
    pub follower: Option<NodeId>,
    /// The heartbeat round that a quorum must respond to.
    pub round: u32,
    /// The read index; `None` until the leader has committed an entry in its own term.
    pub index: Option<u32>,
}

/// A leader's state, reinitialized after each election.
#[derive(Clone, Debug, Serialize)]
pub struct Leadership {
    me: NodeId,
    /// The servers that elected it.
    pub votes: NodeSet,
    pub followers: SortedMap<NodeId, Follower>,
    /// The current heartbeat round.
    round: u32,
    /// When each round since the last confirmed one was sent.
    left: SortedMap<u32, LocalTime>,
    pub reads: Vec<PendingRead>,
    /// The target voters of a membership change.
    pub wanted: Option<NodeSet>,
    /// The target of a leadership transfer. The leader accepts no requests meanwhile.
    pub successor: Option<NodeId>,
    /// A transfer was started in this term. TimeoutNow may arrive at any time, so the lease is revoked.
    pub has_handed_over: bool,
}

impl Leadership {
    pub fn new(me: NodeId, votes: NodeSet) -> Leadership {
        Leadership {
            me,
            votes,
            followers: SortedMap::new(),
            round: 0,
            left: SortedMap::new(),
            reads: Vec::new(),
            wanted: None,
            successor: None,
            has_handed_over: false,
        }
    }

    /// Starts tracking any new followers, with nextIndex at `last + 1`.
    pub fn add_followers(&mut self, followers: impl Iterator<Item = NodeId>, last: u32, now: LocalTime) {
        let follower = Follower { progress: Progress::new(last), heard: now, round: 0 };
        for server in followers {
            if !self.followers.contains_key(&server) {
                self.followers.insert(server, follower);
            }
        }
    }

    pub fn round(&self) -> u32 {
        self.round
    }

    /// Starts a heartbeat round and returns its number.
    pub fn start_round(&mut self, now: LocalTime) -> u32 {
        self.round += 1;
        self.left.insert(self.round, now);
        self.round
    }

    /// The latest round that a quorum, including the leader, has responded to.
    pub fn confirmed(&self, voters: &Voters) -> u32 {
        let round = |server: NodeId| self.followers.get(&server).map_or(0, |follower| follower.round);
        voters.reached(|server| if server == self.me { self.round } else { round(server) }).min(self.round)
    }

    /// Discards the rounds before the confirmed one.
    pub fn forget_rounds(&mut self, voters: &Voters) {
        let confirmed = self.confirmed(voters);
        self.left.retain(|round, _| *round >= confirmed);
    }

    /// When the lease expires. It starts when the round was sent, since the responses may have been delayed.
    pub fn lease(&self, voters: &Voters, length: Span) -> Option<LocalTime> {
        let sent = self.left.get(&self.confirmed(voters))?;
        (!self.has_handed_over).then(|| sent.after(length))
    }

    /// CheckQuorum: whether a quorum, including the leader, has responded `within` this time.
    pub fn is_followed(&self, voters: &Voters, within: Span, now: LocalTime) -> bool {
        let active = self.followers.iter().filter(|(_, follower)| now.since(follower.heard) <= within);
        let active = active.fold(set(self.me), |all, (server, _)| all | set(*server));
        voters.tally(active, 0) == Tally::Won
    }
}

impl Leadership {}
