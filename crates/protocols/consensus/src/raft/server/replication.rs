//! Log replication (§5.3), the commit rule (§5.4.2) and InstallSnapshot (§7).

use super::super::log::{Command, Entry, EntryId, Log, Record, Snapshot};
use super::super::message::{Append, Message, Timer};
use super::super::progress::Sending;
use super::super::settings::Mistake;
use super::{RaftState, Server};
use faultline_components::consensus::Voters;
use faultline_protocol::prelude::*;

/// The commit rule: the highest index that is on a majority by `match_index`, if its entry is from `term`; otherwise 0.
/// An entry from an older term can still be overwritten, however many replicas it has (Figure 8).
pub fn committed(match_index: impl Fn(NodeId) -> u32, voters: &Voters, log: &Log, term: u32, mistake: Mistake) -> u32 {
    let on_majority = voters.reached(match_index);
    let is_current_term = log.id_at(on_majority).is_some_and(|id| id.term == term);
    if is_current_term || mistake == Mistake::OlderTermsCounted { on_majority } else { 0 }
}

impl Server {
    /// Appends a command to the log, and replicates it in parallel with the local fsync.
    pub(super) fn propose(&mut self, command: Command, turn: &mut Turn<Server>) -> EntryId {
        let term = self.term();
        let last = self.written.log.last().index;
        self.write(Record::Entries { first: last + 1, entries: vec![Entry { term, command }] }, turn);
        let peers = self.peers(turn.me());
        if let RaftState::Leader(leadership) = &mut self.state {
            leadership.add_followers(peers, last, turn.now());
        }
        self.peers(turn.me()).for_each(|server| self.send_entries(server, turn));
        turn.fsync();
        self.written.log.last()
    }

    /// Sends the follower its missing entries, unless a probe is in flight.
    fn send_entries(&mut self, to: NodeId, turn: &mut Turn<Server>) {
        let RaftState::Leader(leadership) = &self.state else { return };
        let progress = leadership.followers.get(&to).map(|follower| follower.progress);
        if progress.is_some_and(|progress| progress.sending != Sending::Probe { is_asked: true }) {
            self.send_append(to, turn);
        }
    }

    /// Sends AppendEntries from nextIndex, or InstallSnapshot if that entry has been compacted.
    pub(super) fn send_append(&mut self, to: NodeId, turn: &mut Turn<Server>) {
        let term = self.written.term;
        let commit = self.commit;
        let log = &self.written.log;
        let RaftState::Leader(leadership) = &mut self.state else { return };
        let round = leadership.round();
        let Some(follower) = leadership.followers.get_mut(&to) else { return };
        let next = follower.progress.next;
        // Repeat an unanswered probe without entries.
        let is_probing = follower.progress.sending == Sending::Probe { is_asked: true };
        let Some(previous) = log.id_at(next - 1) else {
            return turn.send(to, Message::Snapshot { term, snapshot: log.snapshot.clone(), round });
        };
        let entries = if is_probing { Vec::new() } else { log.from(next, self.settings.batch) };
        follower.progress.sent(entries.len() as u32);
        let append = Append { term, previous, entries, commit, round };
        turn.send(to, if append.entries.is_empty() { Message::Heartbeat(append) } else { Message::Append(append) });
    }

    /// Starts a heartbeat round.
    pub(super) fn broadcast_heartbeat(&mut self, turn: &mut Turn<Server>) {
        if let RaftState::Leader(leadership) = &mut self.state {
            leadership.start_round(turn.now());
            self.peers(turn.me()).for_each(|server| self.send_append(server, turn));
        }
    }

    /// Sends heartbeats, or steps down if CheckQuorum fails.
    pub(super) fn on_heartbeat_timer(&mut self, turn: &mut Turn<Server>) {
        let voters = self.voters();
        let election = self.settings.election;
        let now = turn.now();
        let has_lost_quorum =
            self.leadership().is_some_and(|leadership| !leadership.is_followed(&voters, election, now));
        if self.settings.steps_down && has_lost_quorum {
            return self.become_follower(None, turn);
        }
        turn.set(Timer::Heartbeat, self.settings.heartbeat_interval);
        self.broadcast_heartbeat(turn);
    }

    /// The AppendEntries receiver of Figure 2.
    pub(super) fn on_append_entries(&mut self, from: NodeId, append: &Append, turn: &mut Turn<Server>) {
        let Append { term, previous, entries, commit, round } = append;
        let round = *round;
        let asked = previous.index;
        if *term < self.term() && !self.has_mistake(Mistake::OldLeaderHeard) {
            self.sync_if_dirty(turn);
            let nearest = self.written.log.last();
            return turn.send(from, Message::Refused { term: self.term(), asked, nearest, round });
        }
        self.accept_leader(from, turn);
        let is_unchecked = entries.is_empty() && self.has_mistake(Mistake::PreviousNotChecked);
        if !self.written.log.has(*previous) && !is_unchecked {
            let nearest = if self.settings.hints {
                self.written.log.nearest(*previous)
            } else {
                EntryId { index: asked.saturating_sub(1), ..*previous }
            };
            self.sync_if_dirty(turn);
            return turn.send(from, Message::Refused { term: *term, asked, nearest, round });
        }
        let has_changed = self.append_new_entries(asked, entries, turn);
        let own_last = self.written.log.last().index;
        let matched = asked + entries.len() as u32;
        let known = if self.has_mistake(Mistake::CommitsOwnLast) { own_last } else { matched };
        let response = Message::Appended {
            term: *term,
            matched: if self.has_mistake(Mistake::ConfirmsOwnLast) { own_last } else { matched },
            round,
        };
        if has_changed && self.has_mistake(Mistake::AnswerBeforeFsync) {
            turn.send(from, response.clone());
        }
        self.commit = self.commit.max(known.min(*commit));
        self.apply(turn);
        self.sync_if_dirty(turn);
        if !(has_changed && self.has_mistake(Mistake::AnswerBeforeFsync)) {
            turn.send(from, response);
        }
    }

    /// Accepts `leader` for the current term and resets the election timer.
    fn accept_leader(&mut self, leader: NodeId, turn: &mut Turn<Server>) {
        self.become_follower(Some(leader), turn);
        self.heard = Some(turn.now());
        self.reset_election_timer(turn);
        if self.has_mistake(Mistake::VoteForgotten) && self.written.vote.is_some() {
            self.write(Record::Term { term: self.term(), vote: None }, turn);
        }
    }

    /// Appends the missing entries, and returns whether the log changed. It truncates only at a conflict, because a
    /// delayed request may end before entries that are already acknowledged.
    fn append_new_entries(&mut self, previous: u32, entries: &[Entry], turn: &mut Turn<Server>) -> bool {
        let known = if self.has_mistake(Mistake::CutsAlways) { 0 } else { self.written.log.known(previous, entries) };
        let first = previous + known as u32 + 1;
        let new = &entries[known..];
        let truncates = self.has_mistake(Mistake::CutsAlways) && first <= self.written.log.last().index;
        if new.is_empty() && !truncates {
            return false;
        }
        self.write(Record::Entries { first, entries: new.to_vec() }, turn);
        true
    }

    /// Advances the follower's matchIndex.
    pub(super) fn on_append_success(
        &mut self,
        from: NodeId,
        term: u32,
        matched: u32,
        round: u32,
        turn: &mut Turn<Server>,
    ) {
        let is_current = term == self.term() || self.has_mistake(Mistake::OldAnswersCounted);
        let last = self.written.log.last().index;
        let matched = if self.has_mistake(Mistake::ConfirmsAll) { last } else { matched };
        let RaftState::Leader(leadership) = &mut self.state else { return };
        let Some(follower) = leadership.followers.get_mut(&from).filter(|_| is_current) else { return };
        follower.heard = turn.now();
        follower.round = follower.round.max(round);
        follower.progress.on_ack(matched);
        let is_behind = follower.progress.next <= last;
        self.advance_commit_index(turn);
        if is_behind {
            self.send_entries(from, turn);
        }
        if self.leadership().is_some_and(|leadership| leadership.successor == Some(from)) {
            self.send_timeout_now_if_ready(turn);
        }
    }

    /// Lowers the follower's nextIndex and retries.
    pub(super) fn on_append_rejection(
        &mut self,
        from: NodeId,
        term: u32,
        asked: u32,
        nearest: EntryId,
        round: u32,
        turn: &mut Turn<Server>,
    ) {
        let mistake = self.settings.mistake;
        let nearest = if self.settings.hints { self.written.log.nearest(nearest).index } else { nearest.index };
        let is_current = term == self.term();
        let RaftState::Leader(leadership) = &mut self.state else { return };
        let Some(follower) = leadership.followers.get_mut(&from).filter(|_| is_current) else { return };
        follower.heard = turn.now();
        follower.round = follower.round.max(round);
        if mistake == Mistake::RefusalConfirms {
            follower.progress.on_ack(asked);
        }
        let backtracks = match mistake {
            Mistake::NeverGoesBack => false,
            Mistake::OldRefusalsHeeded => {
                follower.progress.go_back(asked.clamp(1, nearest + 1));
                true
            }
            _ => follower.progress.on_reject(asked, nearest),
        };
        if backtracks {
            self.send_entries(from, turn);
        }
        self.advance_commit_index(turn);
    }

    /// The InstallSnapshot receiver of Figure 13.
    pub(super) fn on_install_snapshot(
        &mut self,
        from: NodeId,
        term: u32,
        snapshot: &Snapshot,
        round: u32,
        turn: &mut Turn<Server>,
    ) {
        if term < self.term() {
            let nearest = self.written.log.last();
            let asked = snapshot.last.index;
            self.sync_if_dirty(turn);
            return turn.send(from, Message::Refused { term: self.term(), asked, nearest, round });
        }
        self.accept_leader(from, turn);
        let last = snapshot.last.index;
        let conflicts = self.written.log.id_at(last).is_some_and(|own| own != snapshot.last);
        if last > self.commit && !(conflicts && self.has_mistake(Mistake::ConflictingLogKept)) {
            self.write(Record::State(snapshot.clone()), turn);
            self.counter = snapshot.counter.clone();
            self.commit = last;
            self.applied = last;
        }
        self.sync_if_dirty(turn);
        turn.send(from, Message::Appended { term, matched: self.commit.max(last), round });
    }

    /// Advances commitIndex, then serves whatever was waiting for it.
    pub(super) fn advance_commit_index(&mut self, turn: &mut Turn<Server>) {
        let RaftState::Leader(leadership) = &self.state else { return };
        let log = &self.written.log;
        let own = match self.settings.mistake {
            Mistake::CountsItselfEarly => log.last().index,
            _ => turn.disk().log.agrees_up_to(log),
        };
        let matched = |server| leadership.followers.get(&server).map_or(0, |follower| follower.progress.matched);
        let match_index = |server| if server == turn.me() { own } else { matched(server) };
        let committed = committed(match_index, &self.voters(), log, self.written.term, self.settings.mistake);
        self.commit = self.commit.max(committed);
        self.apply(turn);
        self.serve_leader_reads(turn);
        self.advance_membership_change(turn);
    }
}
