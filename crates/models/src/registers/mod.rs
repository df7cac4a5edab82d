//! Stateright's register examples. Each client writes once and then reads, and the history must be linearizable.
//!
//! Stateright 0.31, src/actor/register.rs. The network is a lossless multiset; a delivery with no effect is not a
//! transition. The nodes implement `Role`, like those of a protocol.

mod abd;
mod client;
mod history;
mod paxos;
mod protocol;
mod single_copy;

pub use abd::MODEL as ABD;
pub use paxos::MODEL as PAXOS;
pub use protocol::paxos_as_protocol;
pub use single_copy::MODEL as SINGLE_COPY;

use super::Constant;
use client::Client;
use faultline_check::collapse::{Delivery, Nodes, OBSERVED, Observer, Row};
use faultline_check::model::{Model, StateProperty};
use faultline_sim::node::process;
use faultline_sim::payload::{Named, Payload, Subject};
use faultline_sim::role::Role;
use faultline_sim::show::{NodeStatus, StatusKind};
use faultline_text::Text;
use history::Clients;
use serde::Serialize;

/// The register's initial value.
const INITIAL: char = '\0';

const fn constants(servers: u32, servers_max: u32) -> [Constant; 2] {
    [
        Constant { key: "servers", meaning: "servers", default: servers, minimum: 1, maximum: servers_max },
        Constant { key: "clients", meaning: "clients", default: 2, minimum: 1, maximum: 5 },
    ]
}

/// Client requests, responses and internal messages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
enum Message<I> {
    Put(u32, char),
    Get(u32),
    PutOk(u32),
    GetOk(u32, char),
    Internal(I),
}

impl<I: Named> Named for Message<I> {
    fn kind(&self) -> &'static str {
        match self {
            Message::Put(..) => "put",
            Message::Get(..) => "get",
            Message::PutOk(..) => "put-ok",
            Message::GetOk(..) => "get-ok",
            Message::Internal(internal) => internal.kind(),
        }
    }

    fn subject(&self) -> Subject {
        Subject::NONE
    }
}

/// The timer of nodes that set none.
#[derive(Clone, Debug, Serialize)]
enum NoTimer {}

impl Named for NoTimer {
    fn kind(&self) -> &'static str {
        match *self {}
    }

    fn subject(&self) -> Subject {
        match *self {}
    }
}

/// A server's configuration: the number of servers.
#[derive(Clone, Copy)]
struct Servers {
    count: u8,
}

impl Servers {
    fn majority(self) -> usize {
        usize::from(self.count) / 2 + 1
    }
}

/// These nodes are never drawn.
fn status() -> NodeStatus {
    NodeStatus { word: Text::new("running", "运行中"), kind: StatusKind::Idle }
}

/// The servers, the clients and their history.
struct Registers {
    nodes: Nodes<Clients>,
    servers: u32,
}

/// Marks a read that returned a written value.
const CHOSEN: u8 = 2;

impl Registers {
    fn new<S, I>(servers: u32, clients: u32) -> Registers
    where
        S: Role<Setup = Servers, Message = Message<I>>,
        I: Named + PartialEq + Eq,
    {
        let nodes = (0..servers).map(|_| process::<S>(Servers { count: servers as u8 }));
        let clients_of =
            (0..clients).map(|client| process::<Client<I>>(client::Setup { id: servers + client, servers }));
        let history = Clients::new::<I>(servers as u8, clients as usize);
        Registers { nodes: Nodes::new(nodes.chain(clients_of).collect(), history), servers }
    }

    fn name(&self, node: u8) -> String {
        match u32::from(node).checked_sub(self.servers) {
            None => format!("s{node}"),
            Some(client) => format!("c{client}"),
        }
    }
}

impl Model for Registers {
    type State = Row;
    type Action = Delivery;

    fn initial_states(&self) -> Vec<Row> {
        vec![self.nodes.initial()]
    }

    fn actions(&self, state: &Row, actions: &mut Vec<Delivery>) {
        self.nodes.deliveries(state, actions);
    }

    fn next_state(&self, state: &Row, action: &Delivery) -> Option<Row> {
        self.nodes.deliver(state, action)
    }

    fn properties(&self) -> Vec<StateProperty<Registers>> {
        vec![
            StateProperty::always("linearizable", "The client history is linearizable", |model: &Registers, state| {
                model.nodes.is_well(state)
            }),
            StateProperty::sometimes("value-chosen", "A read returns a written value", |model, state| {
                model.nodes.is_in_progress(state, CHOSEN)
            }),
        ]
    }

    fn fingerprint(&self, state: &Row) -> u64 {
        state.fingerprint()
    }

    fn next_fingerprint(&self, state: &Row, action: &Delivery) -> Option<u64> {
        Some(self.nodes.fingerprint_after(state, action))
    }

    fn state_bytes(&self, state: &Row) -> usize {
        state.bytes()
    }

    fn action_name(&self, _state: &Self::State, action: &Delivery) -> String {
        let envelope = self.nodes.envelope(action);
        format!("{} → {}: {:?}", self.name(envelope.from.0), self.name(envelope.to.0), envelope.payload)
    }
}
