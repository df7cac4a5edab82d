//! A UUIDv4 generator: 122 random bits.

use super::id::Id;
use super::message::Message;
use faultline_components::NoTimer;
use faultline_protocol::prelude::*;

#[derive(Clone, Serialize)]
pub struct RandomGenerator {
    /// Distinguishes random values generated at the same instant.
    drawn: u64,
}

impl Role for RandomGenerator {
    type Message = Message;
    type Timer = NoTimer;
    type Durable = Diskless;
    type Setup = ();

    fn start(_setup: &(), _turn: &mut Turn<Self>) -> Self {
        RandomGenerator { drawn: 0 }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        let Message::Next { request } = *message else { return };
        self.drawn += 1;
        let name = [turn.me().0.into(), turn.now().as_micros(), request.into(), self.drawn];
        let with_version = turn.draw("uuid-high", &name) & !0xf000 | 0x4000;
        let with_variant = turn.draw("uuid-low", &name) >> 2 | 1 << 63;
        turn.send(from, Message::Issued { request, id: Id::Random(with_version, with_variant) });
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        NodeStatus::new("Ready", "就绪", StatusKind::Idle)
    }
}
