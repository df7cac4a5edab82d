//! Fast leader election.

use super::super::ensemble::{FINALIZE_WAIT, Following, JOIN_AGAIN, Leading, Looking, REPEAT_MAX, ServerState};
use super::super::message::{Message, PeerMessage, Timer, Vote};
use super::Server;
use faultline_components::Carries;
use faultline_protocol::prelude::*;

impl<M: Carries<Message>> Server<M> {
    /// Disconnects clients and starts an election. All logged transactions count, committed or not.
    pub(super) fn look_for_leader(&mut self, turn: &mut Turn<Self>) {
        self.close_all(turn);
        self.last_origin = None;
        for proposal in std::mem::take(&mut self.pending) {
            self.tree.apply(proposal.zxid, &proposal.change);
        }
        for timer in [Timer::HalfTick, Timer::Expiry, Timer::Elected, Timer::Join] {
            turn.cancel(timer);
        }
        self.round += 1;
        let own = Vote { recency: self.election_rank(), leader: turn.me() };
        self.state = ServerState::Looking(Looking::begin(self.round, own));
        self.announce(turn);
    }

    /// Broadcasts the vote and schedules a resend.
    fn announce(&mut self, turn: &mut Turn<Self>) {
        let ServerState::Looking(looking) = &self.state else { return };
        let me = turn.me();
        let round = looking.round;
        let vote = looking.vote;
        for peer in self.setup.ensemble.iter().filter(|peer| **peer != me) {
            turn.send(*peer, M::carrying(Message::Between(PeerMessage::Vote { round, vote, settled: false })));
        }
        turn.set(Timer::Vote, looking.repeat_after);
    }

    pub(super) fn repeat_vote(&mut self, turn: &mut Turn<Self>) {
        if let ServerState::Looking(looking) = &mut self.state {
            looking.repeat_after = Span::micros(looking.repeat_after.as_micros() * 2).min(REPEAT_MAX);
            self.announce(turn);
        }
    }

    pub(super) fn on_vote(&mut self, from: NodeId, round: u32, vote: Vote, settled: bool, turn: &mut Turn<Self>) {
        let quorum = self.setup.quorum();
        let leader = match &mut self.state {
            ServerState::Looking(looking) if settled => {
                looking.settled.insert(from, vote.leader);
                if looking.settled_on(vote.leader) >= quorum.min(self.setup.ensemble.len() - 1) {
                    return self.follow(vote.leader, turn);
                }
                return;
            }
            ServerState::Looking(_) => return self.on_looking_vote(from, round, vote, turn),
            ServerState::Following(following) => following.leader,
            ServerState::Leading(_) => turn.me(),
        };
        if !settled {
            let vote = Vote { leader, ..vote };
            let settled = PeerMessage::Vote { round: self.round, vote, settled: true };
            turn.send(from, M::carrying(Message::Between(settled)));
        }
    }

    /// Handles a vote from another looking server.
    fn on_looking_vote(&mut self, from: NodeId, round: u32, vote: Vote, turn: &mut Turn<Self>) {
        let own = Vote { recency: self.election_rank(), leader: turn.me() };
        let ServerState::Looking(looking) = &mut self.state else { return };
        if round < looking.round {
            // The sender missed the start of this round.
            let again = PeerMessage::Vote { round: looking.round, vote: looking.vote, settled: false };
            return turn.send(from, M::carrying(Message::Between(again)));
        }
        let before = (looking.round, looking.vote);
        if round > looking.round {
            *looking = Looking::begin(round, own);
            self.round = round;
        }
        looking.vote = looking.vote.max(vote);
        looking.votes.insert(from, vote);
        looking.votes.insert(turn.me(), looking.vote);
        let agreed = looking.agreeing() >= self.setup.quorum();
        let repeat_after = looking.repeat_after;
        if before != (looking.round, looking.vote) {
            looking.repeat_after = FINALIZE_WAIT;
            self.announce(turn);
        }
        // Once a quorum agrees, wait for a better vote; otherwise resend later.
        if agreed {
            turn.cancel(Timer::Vote);
            turn.set(Timer::Elected, FINALIZE_WAIT);
        } else {
            turn.cancel(Timer::Elected);
            turn.set(Timer::Vote, repeat_after);
        }
    }

    /// Concludes the election after `finalizeWait`.
    pub(super) fn elected(&mut self, turn: &mut Turn<Self>) {
        let ServerState::Looking(looking) = &self.state else { return };
        if looking.agreeing() >= self.setup.quorum() {
            self.follow(looking.vote.leader, turn);
        }
    }

    /// Follows that leader, or leads.
    fn follow(&mut self, leader: NodeId, turn: &mut Turn<Self>) {
        turn.cancel(Timer::Vote);
        turn.cancel(Timer::Elected);
        turn.set(Timer::HalfTick, self.half_a_tick());
        if leader == turn.me() {
            self.state = ServerState::Leading(Leading::new(self.tree.clone(), turn.now()));
            self.advance(turn);
        } else {
            self.state = ServerState::Following(Following::new(leader, turn.now()));
            self.join(turn);
        }
    }

    /// Sends FOLLOWERINFO until the leader responds.
    pub(super) fn join(&mut self, turn: &mut Turn<Self>) {
        if let ServerState::Following(following) = &self.state {
            self.say(following.leader, PeerMessage::Follow { promised: self.promised }, turn);
            turn.set(Timer::Join, JOIN_AGAIN);
        }
    }

    pub(super) fn half_a_tick(&self) -> Span {
        Span::micros(self.setup.tick.as_micros() / 2)
    }
}
