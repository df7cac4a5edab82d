//! Zab: discovery, synchronisation and atomic broadcast.

use super::super::ensemble::{Follower, Leading, Phase, ServerState, Stage};
use super::super::message::{Message, Origin, PeerMessage, Timer};
use super::super::tree::TreeChange;
use super::super::{Error, INIT_LIMIT_TICKS, Request, SYNC_LIMIT_TICKS, SessionId, Zxid};
use super::{Record, Server, record};
use faultline_components::Carries;
use faultline_protocol::prelude::*;

impl<M: Carries<Message>> Server<M> {
    /// Advances the leader's phase and commits what a quorum has acknowledged.
    pub(super) fn advance(&mut self, turn: &mut Turn<Self>) {
        let quorum = self.setup.quorum();
        let ServerState::Leading(leading) = &mut self.state else { return };
        // The leader counts itself only for durable records.
        let promised = turn.disk().promised();
        let epoch = turn.disk().epoch();
        let logged = turn.disk().tree().last();
        match leading.phase {
            Phase::Gathering if leading.count(true, |_| true) >= quorum => {
                let asked = leading.followers.values().map(|follower| match follower.stage {
                    Stage::Asked { promised } => promised,
                    _ => 0,
                });
                leading.epoch = asked.chain([self.promised]).max().unwrap_or_default() + 1;
                leading.phase = Phase::Discovery;
                let epoch = leading.epoch;
                let followers = leading.at_least(Stage::Asked { promised: 0 });
                self.promised = epoch;
                turn.write(Record::Promise { epoch });
                turn.fsync();
                for follower in followers {
                    self.say(follower, PeerMessage::NewEpoch { epoch }, turn);
                }
            }
            Phase::Discovery if leading.count(promised == leading.epoch, |follower| follower.counts) >= quorum => {
                leading.phase = Phase::Synchronisation;
                let epoch = leading.epoch;
                let promised = leading.at_least(Stage::Promised);
                self.epoch = epoch;
                turn.write(Record::Lead { epoch });
                turn.fsync();
                for follower in promised {
                    self.load(follower, turn);
                }
            }
            Phase::Synchronisation
                if leading.count(epoch == leading.epoch, |follower| follower.stage == Stage::Loaded) >= quorum =>
            {
                leading.phase = Phase::Broadcast;
                leading.proposed = Zxid { epoch, counter: 0 };
                let loaded = leading.at_least(Stage::Loaded);
                for follower in loaded {
                    self.say(follower, PeerMessage::UpToDate, turn);
                }
                self.begin_to_serve(turn);
            }
            Phase::Broadcast => {
                let is_agreed = |zxid: Zxid, leading: &Leading| {
                    let has = |follower: &Follower| follower.stage == Stage::Loaded && follower.accepted >= zxid;
                    leading.count(logged >= zxid, has) >= quorum
                };
                while let ServerState::Leading(leading) = &self.state
                    && let Some(next) = self.pending.front().cloned()
                    && is_agreed(next.zxid, leading)
                {
                    self.pending.pop_front();
                    for follower in leading.at_least(Stage::Loading) {
                        self.say(follower, PeerMessage::Commit { zxid: next.zxid }, turn);
                    }
                    self.commit(&next, turn);
                }
            }
            _ => {}
        }
    }

    /// Restarts every session's timeout, because the previous leader's deadlines are unknown.
    pub(super) fn begin_to_serve(&mut self, turn: &mut Turn<Self>) {
        let sessions: Vec<SessionId> = self.tree.sessions().map(|(session, _)| session).collect();
        for session in sessions {
            self.touch(session, turn.now());
        }
        self.watch_sessions(turn);
    }

    /// Sets the timer for the next session that may expire.
    fn watch_sessions(&mut self, turn: &mut Turn<Self>) {
        let ServerState::Leading(leading) = &mut self.state else { return };
        let next = leading.sessions.next();
        if std::mem::replace(&mut leading.expiry, next) == next {
            return;
        }
        match next {
            Some(due) => turn.set(Timer::Expiry, due.since(turn.now())),
            None => turn.cancel(Timer::Expiry),
        }
    }

    /// Expires the sessions that have timed out.
    pub(super) fn expire(&mut self, turn: &mut Turn<Self>) {
        let ServerState::Leading(leading) = &mut self.state else { return };
        leading.expiry = None;
        for session in leading.sessions.expired(turn.now()) {
            self.propose(None, TreeChange::CloseSession { session }, turn);
        }
        self.watch_sessions(turn);
    }

    /// Handles a request forwarded to the leader.
    pub(super) fn on_forwarded(&mut self, said: PeerMessage, turn: &mut Turn<Self>) {
        if !self.is_leader() {
            return;
        }
        let ServerState::Leading(leading) = &self.state else { return };
        match said {
            PeerMessage::Forward { origin, session, request } => {
                // Reject requests still in flight from a session's previous server, to preserve order. A close is
                // accepted from any server.
                let is_late =
                    leading.sessions.is_connected_elsewhere(session, origin.server) && request != Request::Close;
                let change = if is_late {
                    TreeChange::Refuse(Error::SessionMoved)
                } else {
                    leading.ahead.decide(session, &request)
                };
                if !is_late {
                    self.touch_via(session, origin.server, turn.now());
                }
                self.propose(Some(origin), change, turn);
            }
            PeerMessage::Open { origin, timeout } => {
                self.propose(Some(origin), TreeChange::OpenSession { timeout }, turn)
            }
            PeerMessage::Revalidate { origin, session } => {
                let timeout = leading.ahead.session(session);
                self.touch_via(session, origin.server, turn.now());
                self.watch_sessions(turn);
                self.report_validity(origin, session, timeout, turn);
            }
            _ => {}
        }
    }

    /// Records a session's activity and its current server.
    fn touch_via(&mut self, session: SessionId, server: NodeId, now: LocalTime) {
        self.touch(session, now);
        if let ServerState::Leading(leading) = &mut self.state {
            leading.sessions.move_to(session, server);
        }
    }

    fn report_validity(&mut self, origin: Origin, session: SessionId, timeout: Option<Span>, turn: &mut Turn<Self>) {
        if origin.server == turn.me() {
            return self.attach(origin, session, timeout, turn);
        }
        self.say(origin.server, PeerMessage::Valid { origin, session, timeout }, turn);
    }

    /// Assigns the next zxid and broadcasts the proposal.
    fn propose(&mut self, origin: Option<Origin>, change: TreeChange, turn: &mut Turn<Self>) {
        let ServerState::Leading(leading) = &mut self.state else { return };
        if let TreeChange::CloseSession { session } = change {
            leading.sessions.forget(session);
        }
        let opened_at = origin.filter(|_| matches!(change, TreeChange::OpenSession { .. }));
        let proposal = leading.number(origin, change);
        let opened = leading.ahead.last_session();
        let followers = leading.at_least(Stage::Loading);
        if let Some(Origin { server, .. }) = opened_at {
            self.touch_via(opened, server, turn.now());
        }
        // Before the fsync: what is ordered after it waits for its end.
        self.watch_sessions(turn);
        for follower in followers {
            self.say(follower, PeerMessage::Propose(proposal.clone()), turn);
        }
        turn.write(record(&proposal));
        turn.fsync();
        self.pending.push_back(proposal);
    }

    /// Deletes a sequential znode by number at the leader. Returns whether one without children exists.
    pub(super) fn delete_numbered(&mut self, number: u32, turn: &mut Turn<Self>) -> bool {
        let ServerState::Leading(leading) = &self.state else { return false };
        let Some(path) = leading.ahead.numbered(number).filter(|_| self.is_leader()) else { return false };
        self.propose(None, TreeChange::Delete { path }, turn);
        true
    }

    /// Sends a follower a full snapshot.
    fn load(&mut self, follower: NodeId, turn: &mut Turn<Self>) {
        let ServerState::Leading(leading) = &mut self.state else { return };
        if let Some(of) = leading.followers.get_mut(&follower) {
            of.stage = Stage::Loading;
        }
        let epoch = leading.epoch;
        let proposals = self.pending.iter().cloned().collect();
        self.say(follower, PeerMessage::NewLeader { epoch, tree: self.tree.clone(), proposals }, turn);
    }

    /// Handles a message from a follower or prospective follower.
    pub(super) fn on_follower_message(&mut self, from: NodeId, said: &PeerMessage, turn: &mut Turn<Self>) {
        let own = self.election_rank();
        let ServerState::Leading(leading) = &mut self.state else { return };
        if let PeerMessage::Follow { promised } = said {
            let stage = Stage::Asked { promised: *promised };
            // A repeated request does not undo an accepted epoch.
            let counts = leading.followers.get(&from).is_some_and(|before| before.counts);
            let follower = Follower { stage, counts, heard: turn.now(), accepted: Zxid::default() };
            leading.followers.insert(from, follower);
            if leading.phase > Phase::Gathering {
                let epoch = leading.epoch;
                self.say(from, PeerMessage::NewEpoch { epoch }, turn);
            }
            return self.advance(turn);
        }
        let leads_in = leading.epoch;
        let phase = leading.phase;
        let Some(follower) = leading.followers.get_mut(&from) else { return };
        follower.heard = turn.now();
        match said {
            PeerMessage::Promised { epoch, recency } if *epoch == leads_in => {
                if phase == Phase::Discovery && recency.is_some_and(|recency| recency > own) {
                    // A follower has a newer history, so step down.
                    return self.look_for_leader(turn);
                }
                follower.stage = Stage::Promised;
                follower.counts |= recency.is_some();
                match phase {
                    Phase::Gathering | Phase::Discovery => self.advance(turn),
                    Phase::Synchronisation | Phase::Broadcast => self.load(from, turn),
                }
            }
            PeerMessage::Loaded { epoch } if *epoch == leads_in && follower.stage == Stage::Loading => {
                follower.stage = Stage::Loaded;
                if phase == Phase::Broadcast {
                    self.say(from, PeerMessage::UpToDate, turn);
                }
                self.advance(turn);
            }
            PeerMessage::Accepted { zxid } => {
                follower.accepted = follower.accepted.max(*zxid);
                self.advance(turn);
            }
            PeerMessage::Touched { sessions } => {
                for session in sessions.iter() {
                    self.touch(*session, turn.now());
                }
                self.watch_sessions(turn);
            }
            _ => self.on_forwarded(said.clone(), turn),
        }
    }

    /// Handles a message from the leader.
    pub(super) fn on_leader_message(&mut self, said: &PeerMessage, turn: &mut Turn<Self>) {
        let ServerState::Following(following) = &mut self.state else { return };
        following.heard = turn.now();
        let leader = following.leader;
        match said {
            PeerMessage::NewEpoch { epoch } => {
                turn.cancel(Timer::Join);
                if *epoch < self.promised {
                    return self.look_for_leader(turn);
                }
                let recency = (*epoch > self.promised).then(|| self.election_rank());
                if recency.is_some() {
                    self.promised = *epoch;
                    turn.write(Record::Promise { epoch: *epoch });
                    turn.fsync();
                }
                self.say(leader, PeerMessage::Promised { epoch: *epoch, recency }, turn);
            }
            PeerMessage::NewLeader { epoch, tree, proposals } => {
                self.tree = tree.clone();
                self.pending = proposals.iter().cloned().collect();
                self.epoch = *epoch;
                turn.write(Record::Load { epoch: *epoch, tree: tree.clone() });
                for proposal in proposals.iter() {
                    turn.write(record(proposal));
                }
                turn.fsync();
                self.say(leader, PeerMessage::Loaded { epoch: *epoch }, turn);
                if let Some(last) = proposals.last() {
                    self.say(leader, PeerMessage::Accepted { zxid: last.zxid }, turn);
                }
            }
            PeerMessage::UpToDate => following.serving = true,
            PeerMessage::Propose(proposal) => {
                turn.write(record(proposal));
                turn.fsync();
                self.say(leader, PeerMessage::Accepted { zxid: proposal.zxid }, turn);
                self.pending.push_back(proposal.clone());
            }
            PeerMessage::Commit { zxid } => {
                while self.pending.front().is_some_and(|next| next.zxid <= *zxid) {
                    let Some(next) = self.pending.pop_front() else { break };
                    self.commit(&next, turn);
                }
            }
            PeerMessage::Valid { origin, session, timeout } => self.attach(*origin, *session, *timeout, turn),
            PeerMessage::Heartbeat => {
                let sessions = std::mem::take(&mut following.touched).into_iter().collect();
                self.say(leader, PeerMessage::Touched { sessions }, turn);
            }
            _ => {}
        }
    }

    /// Sends the leader's pings and checks for a lost leader or quorum.
    pub(super) fn half_tick(&mut self, turn: &mut Turn<Self>) {
        let tick = self.setup.tick;
        let now = turn.now();
        let quorum = self.setup.quorum();
        let limit = |ticks: u64| tick.times(ticks);
        let is_lost = match &self.state {
            ServerState::Looking(_) => return,
            ServerState::Following(following) if following.serving => {
                now.since(following.heard) > limit(SYNC_LIMIT_TICKS)
            }
            ServerState::Following(following) => now.since(following.since) > limit(INIT_LIMIT_TICKS),
            ServerState::Leading(leading) if leading.phase == Phase::Broadcast => {
                let is_there = |follower: &Follower| {
                    follower.stage == Stage::Loaded && now.since(follower.heard) <= limit(SYNC_LIMIT_TICKS)
                };
                leading.count(true, is_there) < quorum
            }
            ServerState::Leading(leading) => now.since(leading.since) > limit(INIT_LIMIT_TICKS),
        };
        if is_lost {
            return self.look_for_leader(turn);
        }
        if let ServerState::Leading(leading) = &self.state {
            for follower in leading.at_least(Stage::Loaded) {
                self.say(follower, PeerMessage::Heartbeat, turn);
            }
        }
        turn.set(Timer::HalfTick, self.half_a_tick());
    }
}
