//! Leaf's ZooKeeper registry: a permanent entry per address, whose index is the worker ID.

use super::message::Message;
use super::snowflake::Millisecond;
use faultline_components::NoTimer;
use faultline_protocol::prelude::*;

/// An address and its reported timestamp.
#[derive(Clone, Copy, Debug, Serialize, Named)]
#[word("registration", "注册信息", "一个地址，以及它上报的时间。")]
#[about]
pub struct Registration {
    address: NodeId,
    pub time: Millisecond,
}

/// Each address's latest record, in order of first registration.
#[derive(Clone, Default, Serialize)]
pub struct Registrations(Vec<Registration>);

impl Registrations {
    pub(super) fn all(&self) -> &[Registration] {
        &self.0
    }
}

impl Durable for Registrations {
    type Record = Registration;

    fn apply(&mut self, record: &Registration) {
        match self.0.iter_mut().find(|known| known.address == record.address) {
            Some(known) => *known = *record,
            None => self.0.push(*record),
        }
    }
}

#[derive(Clone, Serialize)]
pub struct Registry {
    /// Includes records that are not yet durable.
    written: Registrations,
}

impl Registry {
    fn persist(&mut self, registration: Registration, turn: &mut Turn<Registry>) {
        self.written.apply(&registration);
        turn.write(registration);
        turn.fsync();
    }

    fn register(&mut self, address: NodeId, time: Millisecond, turn: &mut Turn<Registry>) {
        let reported = turn.disk().0.iter().find(|known| known.address == address).map(|known| known.time);
        if reported.is_none() {
            self.persist(Registration { address, time }, turn);
        }
        let worker = self.written.0.iter().take_while(|known| known.address != address).count() as u32;
        turn.send_connected(address, Message::Worker { worker, reported });
    }
}

impl Role for Registry {
    type Message = Message;
    type Timer = NoTimer;
    type Durable = Registrations;
    type Setup = ();

    fn start(_setup: &(), turn: &mut Turn<Registry>) -> Registry {
        Registry { written: turn.disk().clone() }
    }

    fn receive(&mut self, address: NodeId, message: &Message, turn: &mut Turn<Registry>) {
        match *message {
            Message::Register { time } => self.register(address, time, turn),
            Message::Report { time } => self.persist(Registration { address, time }, turn),
            _ => {}
        }
    }

    fn status(&self, _disk: &Registrations) -> NodeStatus {
        NodeStatus::new("Ready", "就绪", StatusKind::Idle)
    }
}
