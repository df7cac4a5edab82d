//! The topology of a lock: clients, servers, the storage, and an optional token counter.

use super::client::Client;
use super::counter::Counter;
use super::recipe::Recipe;
use super::resource::Resource;
use super::{CLIENT_NAMES, CLIENTS_MAX};
use faultline_protocol::prelude::*;

/// How long a connection between Redis servers survives a partition (`repl-timeout`, 60 s). Datagrams are unaffected.
const CONNECTION_TIMEOUT: Span = Span::seconds(60);

/// A position that no other node uses.
const COUNTER_POSITION: Position = Position::Service(32);

/// The nodes of a lock, with uniform latency and fsync time.
pub fn topology<R: Recipe>(
    settings: &R::Settings,
    clients: u8,
    servers: Vec<NodeSpec>,
    latency: Span,
    fsync: Span,
) -> Topology {
    let fsync = Distribution::Fixed(fsync);
    let client = |(number, name)| {
        node::<Client<R>>(name, Text::new("Client", "客户端"), Position::Service(number), fsync, settings)
    };
    let mut nodes: Vec<NodeSpec> = (1..=clients).zip(CLIENT_NAMES).map(client).collect();
    nodes.extend(servers);
    let resource = Text::new("Storage", "存储");
    nodes.push(node::<Resource<R>>("r", resource, Position::Store, fsync, &()));
    if R::load(settings).counter.is_some() {
        let counter = Text::new("Counter", "发号器");
        nodes.push(node::<Counter<R>>("t", counter, COUNTER_POSITION, fsync, &()));
    }
    let connection_timeout = CONNECTION_TIMEOUT;
    Topology { connection_timeout, ..Topology::of(nodes, Distribution::Fixed(latency), latency) }
}

/// A server's position: the first is in the middle.
pub(crate) fn position(index: u8) -> Position {
    if index == 0 { Position::Decider } else { Position::Service(CLIENTS_MAX + index) }
}
