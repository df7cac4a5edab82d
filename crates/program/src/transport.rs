//! The facts about a program's messages from which the simulator's [rules](faultline_sim::rules) decide how they travel.

use faultline_lang::{Body, Message, Process, System};
use faultline_sim::rules::{self, Content, Party, Transport};

fn party(system: &System, node: u8) -> Party {
    Party { is_component: system.component(node).is_some(), is_ordered: system.assumed.ordered.contains(&node) }
}

/// Whether a client's calls to a server are on a connection.
pub fn has_connection(system: &System, client: u8, server: u8) -> bool {
    rules::has_connection(party(system, client), party(system, server))
}

/// Whether any node's calls to this one are.
pub fn accepts_connections(system: &System, server: u8) -> bool {
    (0..system.nodes.len() as u8).any(|client| client != server && has_connection(system, client, server))
}

/// How many of a client's open transactions at a server can be reset one by one.
pub fn pooled_sessions(system: &System, client: u8, server: u8, process: &Process) -> u8 {
    if rules::has_pool(party(system, client), party(system, server)) { process.sessions(client) as u8 } else { 0 }
}

/// The same as [`Transport::is_connected`], without reading the message's arguments.
pub(crate) fn is_connected(system: &System, message: &Message, from: u8, to: u8) -> bool {
    match message.body {
        Body::Request { .. } => has_connection(system, from, to),
        _ => has_connection(system, to, from),
    }
}

pub fn transport(system: &System, message: &Message, from: u8, to: u8) -> Transport {
    let (client, server, content) = match message.body {
        Body::Request { .. } if system.is_bound(message, to) => (from, to, Content::BoundStatement),
        Body::Request { .. } if !system.is_in_transaction(message, to) => (from, to, Content::Request),
        Body::Request { call: Some(_), .. } => (from, to, Content::Statement),
        Body::Request { call: None, .. } => (from, to, Content::Control),
        Body::Response { .. } | Body::Failure { .. } | Body::Misuse { .. } => (to, from, Content::Response),
        Body::SwitchMaster { .. } => (to, from, Content::Control),
    };
    Transport::of(party(system, client), party(system, server), content)
}
