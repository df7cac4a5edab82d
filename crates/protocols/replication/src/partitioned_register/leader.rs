//! A fixed leader (`one-copy` and `leader`): s2 orders all writes, and the other servers forward writes to it.
//!
//! With `one-copy` they forward reads too. With `leader` they are asynchronous followers and serve reads locally.

use super::message::{Message, Request, Timer};
use super::replica::{Content, Disk, Replica, Version};
use super::replicator::Replicator;
use super::settings::{S2, Settings, Strategy};
use faultline_protocol::prelude::*;

const LEADER: NodeId = S2;

#[derive(Clone, Serialize)]
pub struct Server {
    pub(super) stores_data: bool,
    replica: Replica,
    replicator: Replicator,
}

impl Server {
    fn serve(&mut self, request: Request, sender: NodeId, turn: &mut Turn<Self>) {
        match request.writes {
            None if self.stores_data => request.respond(sender, turn.disk().content.values(), turn),
            Some(value) if turn.me() == LEADER => {
                let version = Version::after(self.replica.latest.version, value, 0, Some(LEADER));
                self.replica.write(Content::of(Some(version)), request, turn);
                request.respond(sender, Vec::new(), turn);
                self.replicator.send(&self.replica.latest, turn);
            }
            _ => turn.send(LEADER, Message::Forward { request }),
        }
    }
}

impl Role for Server {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let leads = turn.me() == LEADER;
        let has_followers = settings.strategy == Strategy::Leader;
        let peers = settings.peers(turn.me()).filter(|peer| has_followers && (leads || *peer == LEADER));
        let replicator = Replicator::start(peers, turn);
        Server { stores_data: leads || has_followers, replica: Replica::recovered(turn.disk()), replicator }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match (message, Request::of(from, message)) {
            (_, Some((request, _))) | (&Message::Forward { request }, _) => {
                if self.replica.takes(request) {
                    self.serve(request, from, turn);
                }
            }
            (Message::Response { request, values }, _) => request.respond(request.client, values.clone(), turn),
            _ => Replicator::receive(from, message, &mut self.replica, turn),
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        Replicator::fire(timer, turn);
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Self>) {
        self.replicator.disconnected(peer, turn);
    }

    fn status(&self, disk: &Disk) -> NodeStatus {
        if self.stores_data { disk.status() } else { NodeStatus::new("Proxy", "代理", StatusKind::Idle) }
    }
}
