//! A client that writes once, then reads from the next server.

use super::{Message, NoTimer, status};
use faultline_sim::payload::Named;
use faultline_sim::role::{Diskless, Role, Turn};
use faultline_sim::show::NodeStatus;
use faultline_sim::trace::NodeId;
use serde::Serialize;
use std::marker::PhantomData;

/// A client's configuration: its node index, after the servers.
#[derive(Clone, Copy)]
pub(super) struct Setup {
    pub id: u32,
    pub servers: u32,
}

#[derive(Clone, Serialize)]
pub(super) struct Client<I> {
    /// The pending request.
    awaiting: Option<u32>,
    operations: u32,
    id: u32,
    servers: u32,
    #[serde(skip)]
    internal: PhantomData<I>,
}

impl<I: Named> Role for Client<I> {
    type Message = Message<I>;
    type Timer = NoTimer;
    type Durable = Diskless;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Self {
        let Setup { id, servers } = *setup;
        let value = char::from(b'A' + (id - servers) as u8);
        turn.send(NodeId((id % servers) as u8), Message::Put(id, value));
        Client { awaiting: Some(id), operations: 1, id, servers, internal: PhantomData }
    }

    fn receive(&mut self, _from: NodeId, message: &Message<I>, turn: &mut Turn<Self>) {
        match message {
            Message::PutOk(request) if self.awaiting == Some(*request) => {
                let next = (self.operations + 1) * self.id;
                turn.send(NodeId(((self.id + self.operations) % self.servers) as u8), Message::Get(next));
                self.awaiting = Some(next);
                self.operations += 1;
            }
            Message::GetOk(request, _) if self.awaiting == Some(*request) => {
                self.awaiting = None;
                self.operations += 1;
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &NoTimer, _turn: &mut Turn<Self>) {
        match *timer {}
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        status()
    }
}
