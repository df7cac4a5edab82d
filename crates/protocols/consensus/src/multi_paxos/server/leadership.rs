//! Candidate and leader state.

use super::super::groups::Groups;
use super::super::log::{Command, Reports};
use faultline_components::consensus::voters::set;
use faultline_components::consensus::{Number, Request, Tally, Voters};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;
use faultline_sim::sorted::SortedMap;
use std::collections::VecDeque;

/// A candidate's phase 1 state.
#[derive(Clone, Debug, Serialize)]
pub struct Candidacy {
    pub number: Number,
    pub promised: NodeSet,
    pub reports: Reports,
}

/// A read that awaits confirmation of leadership.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct PendingRead {
    pub request: Request,
    /// The heartbeat round that a majority must acknowledge.
    pub round: u32,
}

/// A leader's phase 2 state, for all slots.
#[derive(Clone, Debug, Serialize)]
pub struct Leadership {
    pub number: Number,
    /// The servers that promised.
    pub promised: NodeSet,
    /// Their accepted proposals, which are re-proposed before new commands.
    pub reports: Reports,
    /// New commands, which wait for a slot.
    pub queue: VecDeque<Command>,
    /// The next free slot.
    pub next: u32,
    /// For each unapplied slot, the servers that accepted it under this number.
    pub open: SortedMap<u32, NodeSet>,
    /// The next free slot at the last two heartbeats. A slot missing below the older one was lost, not in flight.
    heartbeats: (u32, u32),
    /// The current heartbeat round.
    pub round: u32,
    /// The send time of each round that is still needed.
    left: SortedMap<u32, LocalTime>,
    /// Each server's latest acknowledged round.
    answered: SortedMap<NodeId, u32>,
    pub reads: Vec<PendingRead>,
}

impl Leadership {
    /// The slots from `first` on are not known to be chosen.
    pub fn new(Candidacy { number, promised, reports }: Candidacy, first: u32) -> Leadership {
        Leadership {
            number,
            promised,
            reports,
            queue: VecDeque::new(),
            next: first,
            open: SortedMap::new(),
            heartbeats: (first, first),
            round: 0,
            left: SortedMap::new(),
            answered: SortedMap::new(),
            reads: Vec::new(),
        }
    }

    /// Skips the slots covered by a snapshot in a late Promise.
    pub fn skip(&mut self, slots: u32) {
        self.open.retain(|slot, _| *slot > slots);
        self.next = self.next.max(slots + 1);
    }

    pub fn record_heartbeat(&mut self) {
        self.heartbeats = (self.next, self.heartbeats.0);
    }

    /// A slot missing below this one was lost, not in flight.
    pub fn below(&self) -> u32 {
        self.heartbeats.1
    }

    /// Records an acceptance.
    pub fn accepted(&mut self, slot: u32, by: NodeId) {
        if let Some(servers) = self.open.get_mut(&slot) {
            *servers |= set(by);
        }
    }

    /// The open slots whose commands a majority has accepted.
    pub fn chosen(&self, groups: &Groups) -> Vec<u32> {
        let is_chosen = |slot, servers| Voters::of(groups.at(slot)).tally(servers, 0) == Tally::Won;
        let chosen = self.open.iter().filter(|(slot, servers)| is_chosen(**slot, **servers));
        chosen.map(|(slot, _)| *slot).collect()
    }

    /// Starts a heartbeat round.
    pub fn broadcast_round(&mut self, me: NodeId, now: LocalTime) -> u32 {
        self.round += 1;
        self.left.insert(self.round, now);
        self.answered.insert(me, self.round);
        self.round
    }

    pub fn answered(&mut self, round: u32, by: NodeId) {
        let newest = self.answered.get(&by).copied().unwrap_or(0);
        self.answered.insert(by, newest.max(round));
    }

    /// The latest round acknowledged by a majority.
    pub fn confirmed(&self, voters: &Voters) -> u32 {
        voters.reached(|server| self.answered.get(&server).copied().unwrap_or(0))
    }

    /// Discards rounds before the confirmed one.
    pub fn forget_rounds(&mut self, voters: &Voters) {
        let confirmed = self.confirmed(voters);
        self.left.retain(|round, _| *round >= confirmed);
    }

    /// The lease's expiry, measured from the send time because responses may be delayed.
    pub fn lease(&self, voters: &Voters, length: Span) -> Option<LocalTime> {
        self.left.get(&self.confirmed(voters)).map(|left| left.after(length))
    }
}
