//! Ways `one-copy` and `leader`: s2 orders all writes, for ever. The others pass writes on to it.
//!
//! With one copy they pass reads on too. Otherwise each has a copy that follows the leader's, and reads from that.

use super::message::{Message, Request, Timer};
use super::replica::{Content, Disk, Replica, Version};
use super::settings::{S2, Settings, Way};
use super::spread::Spread;
use faultline_protocol::prelude::*;

const LEADER: NodeId = S2;

#[derive(Clone, Serialize)]
pub struct Server {
    pub(super) has_copy: bool,
    replica: Replica,
    spread: Spread,
}

impl Server {
    fn serve(&mut self, request: Request, sender: NodeId, turn: &mut Turn<Self>) {
        match request.writes {
            None if self.has_copy => request.answer(sender, turn.disk().content.values(), turn),
            Some(value) if turn.me() == LEADER => {
                let version = Version::after(self.replica.latest.version, value, 0, Some(LEADER));
                self.replica.write(Content::of(Some(version)), request, turn);
                request.answer(sender, Vec::new(), turn);
                self.spread.send(&self.replica.latest, turn);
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
        let (leads, has_followers) = (turn.me() == LEADER, settings.way == Way::Leader);
        let peers = settings.peers(turn.me()).filter(|peer| has_followers && (leads || *peer == LEADER));
        let spread = Spread::start(peers, turn);
        Server { has_copy: leads || has_followers, replica: Replica::recovered(turn.disk()), spread }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match (message, Request::of(from, message)) {
            (_, Some((request, _))) | (&Message::Forward { request }, _) => {
                if self.replica.takes(request) {
                    self.serve(request, from, turn);
                }
            }
            (Message::Answer { request, values }, _) => request.answer(request.client, values.clone(), turn),
            _ => Spread::receive(from, message, &mut self.replica, turn),
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        Spread::fire(timer, turn);
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Self>) {
        self.spread.disconnected(peer, turn);
    }

    fn face(&self, disk: &Disk) -> Face {
        if self.has_copy { disk.face() } else { Face::new("Proxy", "只转发", Mood::Idle) }
    }
}
