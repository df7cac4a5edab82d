//! In-memory sessions: unreplicated, replicated to all servers, or primary-backup.
//!
//! *All-to-all* (Tomcat's `DeltaManager`): every server has every session, and broadcasts each attribute that it
//! changes.
//!
//! *Primary-backup* (`BackupManager`): the server that handles a session is its primary, and replicates it to one
//! backup before responding. The others know only its location; one that gets a request fetches the session and becomes
//! the primary. If either replica's server fails, the survivor picks a new backup.
//!
//! A starting server requests a state transfer from all peers and waits for all of them. Tomcat asks only one, for at
//! most 60 s (`stateTransferTimeout`).

use super::super::message::{Action, HttpRequest, Located, Message, Page, Peer};
use super::super::session::{Session, SessionId};
use super::super::settings::{Mistake, Storage};
use super::{Server, Stage, Turn, changed, is_expired};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;

/// The role of a server's replica of a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum ReplicaRole {
    /// The replica that serves requests, with the location of its backup.
    Primary { backup: Option<NodeId> },
    /// A backup for that primary.
    Backup { primary: NodeId },
}

/// A session in memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct LocalSession {
    pub session: Session,
    /// The last access time, by this server's wall clock.
    pub used: WallTime,
    /// The role.
    pub role: ReplicaRole,
}

impl Server {
    /// Looks up a session in memory, and removes it if it has expired.
    pub(super) fn lookup(&mut self, id: SessionId, wall: WallTime) -> Option<Session> {
        let kept = self.sessions.get_mut(&id)?;
        if is_expired(wall.since(kept.used), self.settings.time_out) {
            self.sessions.remove(&id);
            return None;
        }
        kept.used = wall;
        Some(kept.session)
    }

    /// Looks up a session in memory, or fetches it from the server that holds it.
    pub(super) fn lookup_or_fetch(&mut self, number: u32, id: SessionId, turn: &mut Turn) {
        let here = self.lookup(id, turn.wall());
        let located = self.located.get(&id).copied();
        let there = located.and_then(|located| {
            let holders = [located.backup, Some(located.primary)].into_iter().flatten();
            holders.into_iter().find(|holder| self.peers.contains(holder))
        });
        match (here, there) {
            (None, Some(holder)) => {
                if let Some(job) = self.jobs.get_mut(&number) {
                    job.stage = Stage::Fetching(holder);
                    turn.send_connected(holder, Message::Peer(Peer::Fetch { number, id }));
                }
            }
            (session, _) => self.found(number, session, turn),
        }
    }

    /// Applies a request to the live session, which concurrent requests on this server share. If the session was
    /// invalidated meanwhile, the user stays logged out.
    pub(super) fn save_in_memory(
        &mut self,
        number: u32,
        id: SessionId,
        read: Session,
        request: &HttpRequest,
        turn: &mut Turn,
    ) {
        let is_login = matches!(request.action, Action::LogIn { .. });
        let Some(now) = self.sessions.get(&id).map(|kept| kept.session).or(is_login.then_some(read)) else {
            self.respond(number, Page::PleaseLogIn, turn);
            return;
        };
        let session = changed(now, request.action);
        let before = self.sessions.get(&id).map(|kept| kept.role);
        let role = match self.settings.storage {
            Storage::Backup => ReplicaRole::Primary { backup: self.pick_backup(before) },
            _ => ReplicaRole::Primary { backup: None },
        };
        self.sessions.insert(id, LocalSession { session, used: turn.wall(), role });
        let page = Page::Shows { id, session };
        // Replication sees `setAttribute` calls, not in-place mutations.
        let is_set = self.settings.mistake != Mistake::ChangesInPlace || !matches!(request.action, Action::Add { .. });
        match (self.settings.storage, role) {
            (Storage::AllToAll, _) => {
                let attribute = match request.action {
                    Action::Add { attribute, .. } if is_set => Some((attribute, session.contents.attribute(attribute))),
                    _ => None,
                };
                let user = session.user;
                self.broadcast(&Peer::Delta { number, id, user, attribute }, turn);
                let wait = if self.settings.synchronous { self.peers.clone() } else { SortedSet::default() };
                self.respond_after_acks(number, wait, page, turn);
            }
            (_, ReplicaRole::Primary { backup: Some(backup) }) if is_set || before != Some(role) => {
                self.replicate_to(backup, number, id, session, before != Some(role), turn);
                self.respond_after_acks(number, [backup].into_iter().collect(), page, turn);
            }
            _ => self.respond(number, page, turn),
        }
    }

    /// Keeps the current backup if it is up, and otherwise picks the next server.
    fn pick_backup(&self, before: Option<ReplicaRole>) -> Option<NodeId> {
        let current = match before {
            Some(ReplicaRole::Primary { backup }) => backup,
            _ => None,
        };
        let me = self.settings.server(self.place);
        let after = self.peers.iter().find(|peer| **peer > me);
        current.filter(|backup| self.peers.contains(backup)).or(after.or_else(|| self.peers.first()).copied())
    }

    /// Replicates a session to its backup. If its location has changed, tells the other peers.
    fn replicate_to(
        &self,
        backup: NodeId,
        number: u32,
        id: SessionId,
        session: Session,
        has_moved: bool,
        turn: &mut Turn,
    ) {
        turn.send_connected(backup, Message::Peer(Peer::Copy { number, id, session }));
        if has_moved {
            let located = Located { primary: turn.me(), backup: Some(backup) };
            for peer in self.peers.iter().filter(|peer| **peer != backup) {
                turn.send_connected(*peer, Message::Peer(Peer::Whereabouts { id, located }));
            }
        }
    }

    fn broadcast(&self, peer: &Peer, turn: &mut Turn) {
        for other in self.peers.iter() {
            turn.send_connected(*other, Message::Peer(peer.clone()));
        }
    }

    /// Responds once these peers have acknowledged.
    fn respond_after_acks(&mut self, number: u32, wait: SortedSet<NodeId>, page: Page, turn: &mut Turn) {
        if wait.is_empty() {
            self.respond(number, page, turn);
        } else if let Some(job) = self.jobs.get_mut(&number) {
            job.stage = Stage::Confirming(wait, page);
        }
    }

    /// Stops waiting for a peer that has acknowledged or failed.
    fn on_ack(&mut self, number: u32, by: NodeId, turn: &mut Turn) {
        let Some(job) = self.jobs.get_mut(&number) else { return };
        if let Stage::Confirming(wait, page) = &mut job.stage {
            wait.remove(&by);
            if wait.is_empty() {
                let page = page.clone();
                self.respond(number, page, turn);
            }
        }
    }

    /// Invalidates a session on this server and on all peers.
    pub(super) fn invalidate(&mut self, number: u32, id: SessionId, turn: &mut Turn) {
        self.sessions.remove(&id);
        self.located.remove(&id);
        let goodbye = Page::Goodbye { id };
        if self.settings.replicates() {
            self.broadcast(&Peer::Gone { number, id }, turn);
            let all = self.settings.storage == Storage::Backup || self.settings.synchronous;
            let wait = if all { self.peers.clone() } else { SortedSet::default() };
            self.respond_after_acks(number, wait, goodbye, turn);
        } else {
            self.respond(number, goodbye, turn);
        }
    }

    pub(super) fn on_peer_message(&mut self, from: NodeId, peer: &Peer, turn: &mut Turn) {
        // A session message proves that the peer is up, even if a partition made it look dead.
        if !matches!(peer, Peer::Transfer | Peer::Everything { .. }) {
            self.peers.insert(from);
        }
        match peer {
            Peer::Delta { number, id, user, attribute } => {
                let mut session = self.sessions.get(id).map_or(Session::of(*user), |kept| kept.session);
                if let Some((attribute, value)) = attribute {
                    session.contents.set(*attribute, *value);
                }
                self.insert_session(*id, session, ReplicaRole::Primary { backup: None }, turn.wall());
                self.acknowledge(from, *number, turn);
            }
            Peer::Copy { number, id, session } => {
                self.located.remove(id);
                self.insert_session(*id, *session, ReplicaRole::Backup { primary: from }, turn.wall());
                turn.send_connected(from, Message::Peer(Peer::Stored { number: *number }));
            }
            Peer::Stored { number } => self.on_ack(*number, from, turn),
            Peer::Whereabouts { id, located } => {
                self.sessions.remove(id);
                self.located.insert(*id, *located);
            }
            Peer::Gone { number, id } => {
                self.sessions.remove(id);
                self.located.remove(id);
                self.acknowledge(from, *number, turn);
            }
            Peer::Fetch { number, id } => {
                let session = self.lookup(*id, turn.wall());
                turn.send_connected(from, Message::Peer(Peer::Fetched { number: *number, session }));
            }
            Peer::Fetched { number, session } => self.fetched(*number, from, *session, turn),
            Peer::Transfer => self.transfer_state(from, turn),
            Peer::Everything { sessions, located, is_member } => {
                if *is_member {
                    self.peers.insert(from);
                }
                for (id, session) in sessions {
                    self.insert_session(*id, *session, ReplicaRole::Primary { backup: None }, turn.wall());
                }
                for (id, located) in located {
                    self.located.insert(*id, *located);
                }
                self.awaits.remove(&from);
                self.join_if_ready(turn);
            }
        }
    }

    fn insert_session(&mut self, id: SessionId, session: Session, role: ReplicaRole, used: WallTime) {
        self.sessions.insert(id, LocalSession { session, used, role });
    }

    /// Acknowledges a change if its sender is waiting.
    fn acknowledge(&self, to: NodeId, number: u32, turn: &mut Turn) {
        if self.settings.synchronous || self.settings.storage == Storage::Backup {
            turn.send_connected(to, Message::Peer(Peer::Stored { number }));
        }
    }

    /// Becomes the primary of a fetched session. The backup stays where it was.
    fn fetched(&mut self, number: u32, from: NodeId, session: Option<Session>, turn: &mut Turn) {
        let Some(job) = self.jobs.get(&number).filter(|job| job.stage == Stage::Fetching(from)) else { return };
        let id = super::session_of(&job.request);
        if let Some(session) = session {
            let backup = self.located.remove(&id).and_then(|located| located.backup).filter(|backup| *backup == from);
            self.insert_session(id, session, ReplicaRole::Primary { backup }, turn.wall());
            // This demotes the previous primary.
            let located = Located { primary: turn.me(), backup };
            for peer in self.peers.iter().filter(|peer| Some(**peer) != backup) {
                turn.send_connected(*peer, Message::Peer(Peer::Whereabouts { id, located }));
            }
        }
        self.found(number, session, turn);
    }

    /// Sends a starting server all sessions, or their locations.
    fn transfer_state(&mut self, to: NodeId, turn: &mut Turn) {
        if self.is_member {
            self.peers.insert(to);
        }
        let is_all = self.settings.storage == Storage::AllToAll;
        let sessions = self.sessions.iter().filter(|_| is_all).map(|(id, kept)| (*id, kept.session)).collect();
        let primary = turn.me();
        let located = self.sessions.iter().filter_map(|(id, kept)| match kept.role {
            ReplicaRole::Primary { backup } if !is_all => Some((*id, Located { primary, backup })),
            _ => None,
        });
        let located = located.collect();
        let everything = Peer::Everything { sessions, located, is_member: self.is_member };
        turn.send_connected(to, Message::Peer(everything));
    }

    /// Handles a peer's failure: stops waiting for it and re-replicates the sessions that it held.
    pub(super) fn on_peer_failure(&mut self, peer: NodeId, turn: &mut Turn) {
        self.peers.remove(&peer);
        self.awaits.remove(&peer);
        if self.settings.storage == Storage::Backup {
            self.re_replicate(peer, turn);
        }
        let waiting: Vec<(u32, Stage)> = self.jobs.iter().map(|(number, job)| (*number, job.stage.clone())).collect();
        for (number, stage) in waiting {
            match stage {
                Stage::Confirming(..) => self.on_ack(number, peer, turn),
                Stage::Fetching(from) if from == peer => {
                    let id = self.jobs.get(&number).map(|job| super::session_of(&job.request));
                    if let Some(id) = id {
                        self.lookup_or_fetch(number, id, turn);
                    }
                }
                _ => {}
            }
        }
        self.join_if_ready(turn);
    }

    /// Becomes the primary of each session that lost its other replica, and picks a new backup.
    fn re_replicate(&mut self, failed: NodeId, turn: &mut Turn) {
        let had = |role: ReplicaRole| {
            role == ReplicaRole::Primary { backup: Some(failed) } || role == ReplicaRole::Backup { primary: failed }
        };
        let unreplicated: Vec<SessionId> =
            self.sessions.iter().filter(|(_, kept)| had(kept.role)).map(|(id, _)| *id).collect();
        let backup = self.pick_backup(None);
        for id in unreplicated {
            let Some(kept) = self.sessions.get_mut(&id) else { continue };
            kept.role = ReplicaRole::Primary { backup };
            let session = kept.session;
            if let Some(backup) = backup {
                // No request waits for this acknowledgement.
                self.replicate_to(backup, 0, id, session, true, turn);
            }
        }
    }
}
