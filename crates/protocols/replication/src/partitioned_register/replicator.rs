//! Asynchronous replication: a server sends its full state to its peers without waiting for acknowledgements.
//!
//! Updates use connections, so a partition delays them until it heals. They are resent after a reconnect.

use super::message::{Message, Timer};
use super::replica::{Content, Disk, Replica};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

const RECONNECT_AFTER: Span = Span::seconds(1);
/// After this many attempts, a server retries at the longer interval.
const QUICK_RECONNECTS: u8 = 3;
const RECONNECT_LATER: Span = Span::seconds(60);

/// A role that can use a [`Replicator`].
pub trait ReplicatingRole: Role<Message = Message, Timer = Timer, Durable = Disk> {}

impl<R: Role<Message = Message, Timer = Timer, Durable = Disk>> ReplicatingRole for R {}

#[derive(Clone, Debug, Serialize)]
pub struct Replicator {
    /// The number of reconnect attempts to each peer since the last write.
    peers: SortedMap<NodeId, u8>,
}

impl Replicator {
    /// After a restart, either side may have missed updates.
    pub fn start<R: ReplicatingRole>(peers: impl Iterator<Item = NodeId>, turn: &mut Turn<R>) -> Replicator {
        let peers = faultline_sim::sorted::map_of(peers.map(|peer| (peer, 0)));
        if turn.now() > LocalTime::default() {
            for peer in peers.keys() {
                turn.send_connected(*peer, Message::CatchUp { content: turn.disk().content.clone() });
            }
        }
        Replicator { peers }
    }

    pub fn send<R: ReplicatingRole>(&mut self, content: &Content, turn: &mut Turn<R>) {
        for (peer, reconnects) in self.peers.iter_mut() {
            *reconnects = 0;
            turn.send_connected(*peer, Message::Update { content: content.clone() });
        }
    }

    pub fn receive<R: ReplicatingRole>(from: NodeId, message: &Message, replica: &mut Replica, turn: &mut Turn<R>) {
        let (Message::Update { content } | Message::CatchUp { content }) = message else { return };
        if matches!(message, Message::CatchUp { .. }) {
            turn.send_connected(from, Message::Update { content: turn.disk().content.clone() });
        }
        replica.keep(content, turn);
    }

    pub fn disconnected<R: ReplicatingRole>(&mut self, peer: NodeId, turn: &mut Turn<R>) {
        let Some(reconnects) = self.peers.get_mut(&peer) else { return };
        let delay = if *reconnects < QUICK_RECONNECTS { RECONNECT_AFTER } else { RECONNECT_LATER };
        *reconnects = QUICK_RECONNECTS.min(*reconnects + 1);
        turn.set(Timer::Reconnect(peer.0.into()), delay);
    }

    pub fn fire<R: ReplicatingRole>(timer: &Timer, turn: &mut Turn<R>) {
        if let Timer::Reconnect(peer) = timer {
            turn.send_connected(NodeId(*peer as u8), Message::CatchUp { content: turn.disk().content.clone() });
        }
    }
}
