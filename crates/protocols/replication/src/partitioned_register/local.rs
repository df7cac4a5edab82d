//! Multi-leader replication (`last-write` and `versions`): every server responds locally and replicates asynchronously.
//!
//! The two differ in how they resolve conflicts: keep the write with the later timestamp, or keep both as siblings.

use super::message::{Message, Request, Timer};
use super::replica::{Disk, Replica, Tag, Version};
use super::replicator::Replicator;
use super::settings::{Settings, Strategy};
use crate::components::causality::VersionVector;
use faultline_protocol::prelude::*;

#[derive(Clone, Serialize)]
pub struct Server {
    pub(super) keeps_siblings: bool,
    replica: Replica,
    replicator: Replicator,
}

impl Server {
    fn read(request: Request, turn: &mut Turn<Self>) {
        let content = &turn.disk().content;
        request.respond_with(content.values(), content.siblings.context().clone(), turn);
    }

    fn write(&mut self, request: Request, value: u32, context: &VersionVector, turn: &mut Turn<Self>) {
        let mut content = self.replica.latest.clone();
        if self.keeps_siblings {
            content.siblings.write(turn.me(), context, value);
        } else {
            let tag = Tag { epoch: 0, number: turn.wall().as_micros(), writer: Some(turn.me()) };
            content.version = Some(Version { tag, value, replaces: content.version.map(|known| known.value) });
        }
        // If the context covered siblings that the client has not read, its next write would silently replace them.
        let has_no_siblings = content.siblings.values().len() == 1;
        let context = if has_no_siblings { content.siblings.context().clone() } else { VersionVector::default() };
        self.replica.write(content, request, turn);
        request.respond_with(Vec::new(), context, turn);
        self.replicator.send(&self.replica.latest, turn);
    }
}

impl Role for Server {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let replicator = Replicator::start(settings.peers(turn.me()), turn);
        Server {
            keeps_siblings: settings.strategy == Strategy::Versions,
            replica: Replica::recovered(turn.disk()),
            replicator,
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        let Some((request, context)) = Request::of(from, message) else {
            return Replicator::receive(from, message, &mut self.replica, turn);
        };
        if self.replica.takes(request) {
            match request.writes {
                None => Self::read(request, turn),
                Some(value) => self.write(request, value, context, turn),
            }
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        Replicator::fire(timer, turn);
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Self>) {
        self.replicator.disconnected(peer, turn);
    }

    fn status(&self, disk: &Disk) -> NodeStatus {
        disk.status()
    }
}
