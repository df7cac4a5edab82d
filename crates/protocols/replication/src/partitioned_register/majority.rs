//! Leaderless quorums (`majority` and `write-back`). The server that receives a request coordinates it, and counts
//! toward the quorum.
//!
//! - **Write**: query a quorum for its tags, pick a greater one, and store the new version on a quorum.
//! - **Read**: query a quorum, and return the version with the greatest tag.
//! - **Write-back**: before a read returns, it stores that version on a quorum, unless a quorum already has it, so no
//!   later read can return an older one. This is the multi-writer algorithm of Attiya, Bar-Noy and Dolev (ABD).

use super::message::{Message, Request, Timer};
use super::replica::{Content, Disk, Replica, Version, newer, tag, values};
use super::settings::{Mistake, Settings, Strategy};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet, map_of};

#[derive(Clone, Serialize)]
pub struct Server {
    #[serde(skip)]
    pub(super) settings: Settings,
    replica: Replica,
    /// The pending request. A client sends a new one only after it has given up on the previous one.
    pub(super) open: Option<(Request, Phase)>,
}

#[derive(Clone, Serialize)]
pub(super) enum Phase {
    Asking { responses: Responses },
    Storing { version: Version, holders: SortedSet<NodeId> },
}

type Responses = SortedMap<NodeId, Option<Version>>;

impl Server {
    fn query(&mut self, request: Request, turn: &mut Turn<Self>) {
        if self.settings.read_quorum() > 1 {
            self.settings.peers(turn.me()).for_each(|peer| turn.send(peer, Message::Request { request }));
        }
        self.enter(request, Phase::Asking { responses: map_of([(turn.me(), self.version(turn))]) }, turn);
    }

    fn finish_query(&mut self, request: Request, responses: &Responses, turn: &mut Turn<Self>) {
        let newest = responses.values().copied().fold(self.version(turn), newer);
        if let Some(value) = request.writes {
            let writer = (self.settings.mistake != Mistake::NoWriter).then_some(turn.me());
            let version = Version::after(newer(newest, self.replica.latest.version), value, 0, writer);
            self.replica.write(Content::of(Some(version)), request, turn);
            return self.store(request, version, turn);
        }
        let holders = responses.values().filter(|response| tag(**response) == tag(newest)).count();
        match newest {
            Some(version)
                if self.settings.strategy == Strategy::WriteBack && holders < self.settings.write_quorum() =>
            {
                self.replica.keep(&Content::of(newest), turn);
                self.store(request, version, turn);
            }
            _ => request.respond(request.client, values(newest), turn),
        }
    }

    /// The version is on the local disk before these messages are sent.
    fn store(&mut self, request: Request, version: Version, turn: &mut Turn<Self>) {
        self.settings.peers(turn.me()).for_each(|peer| turn.send(peer, Message::Store { request, version }));
        let mut holders = SortedSet::new();
        holders.insert(turn.me());
        self.enter(request, Phase::Storing { version, holders }, turn);
    }

    fn enter(&mut self, request: Request, phase: Phase, turn: &mut Turn<Self>) {
        self.open = Some((request, phase));
        if self.has_quorum_timeout(request) {
            turn.set(Timer::Timeout, Span::micros(self.settings.timeout.as_micros() / 5));
        }
        self.advance_if_quorum(turn);
    }

    fn advance_if_quorum(&mut self, turn: &mut Turn<Self>) {
        let has_quorum = |(_, phase): &mut (Request, Phase)| match phase {
            Phase::Asking { responses } => responses.len() >= self.settings.read_quorum(),
            Phase::Storing { holders, .. } => holders.len() >= self.settings.write_quorum(),
        };
        if let Some((request, phase)) = self.open.take_if(has_quorum) {
            if self.has_quorum_timeout(request) {
                turn.cancel(Timer::Timeout);
            }
            self.advance(request, phase, turn);
        }
    }

    fn advance(&mut self, request: Request, phase: Phase, turn: &mut Turn<Self>) {
        match phase {
            Phase::Asking { responses } => self.finish_query(request, &responses, turn),
            Phase::Storing { version, .. } => request.respond(request.client, vec![version.value], turn),
        }
    }

    fn on_store(&mut self, from: NodeId, request: Request, version: Version, turn: &mut Turn<Self>) {
        let content = Content::of(Some(version));
        let stored = Message::Stored { request, tag: version.tag };
        if self.settings.mistake == Mistake::EarlyAnswer {
            let needs_fsync = self.replica.note(&content, turn);
            turn.send(from, stored);
            if needs_fsync {
                turn.fsync();
            }
        } else {
            self.replica.keep(&content, turn);
            turn.send(from, stored);
        }
    }

    /// The version to report to a query. It must be durable.
    fn version(&self, turn: &Turn<Self>) -> Option<Version> {
        match self.settings.mistake {
            Mistake::EarlyAnswer => self.replica.latest.version,
            _ => turn.disk().content.version,
        }
    }

    /// Two of the mistakes proceed without a quorum.
    fn has_quorum_timeout(&self, request: Request) -> bool {
        let mistake = self.settings.mistake;
        mistake == Mistake::Reachable || mistake == Mistake::Cache && request.writes.is_none()
    }
}

impl Role for Server {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        Server { settings: *settings, replica: Replica::recovered(turn.disk()), open: None }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match (message, &mut self.open) {
            (&Message::Request { request }, _) => {
                turn.send(from, Message::Have { request, version: self.version(turn) })
            }
            (&Message::Store { request, version }, _) => self.on_store(from, request, version, turn),
            (Message::Have { request, version }, Some((open, Phase::Asking { responses }))) if request == open => {
                responses.insert(from, *version);
                self.advance_if_quorum(turn);
            }
            (Message::Stored { request, tag }, Some((open, Phase::Storing { version, holders })))
                if request == open && *tag == version.tag =>
            {
                holders.insert(from);
                self.advance_if_quorum(turn);
            }
            _ => {
                if let Some((request, _)) = Request::of(from, message)
                    && self.replica.takes(request)
                {
                    self.query(request, turn);
                }
            }
        }
    }

    fn fire(&mut self, _timer: &Timer, turn: &mut Turn<Self>) {
        let Some((request, phase)) = self.open.take() else { return };
        match (self.settings.mistake, request.writes) {
            (Mistake::Reachable, _) => self.advance(request, phase, turn),
            (_, None) => request.respond(request.client, values(self.version(turn)), turn),
            // The timer belongs to an earlier read.
            (_, Some(_)) => self.open = Some((request, phase)),
        }
    }

    fn status(&self, disk: &Disk) -> NodeStatus {
        NodeStatus { kind: if self.open.is_some() { StatusKind::Waiting } else { StatusKind::Idle }, ..disk.status() }
    }
}
