//! The log panel: each server's received and applied entries.

use super::log::FIRST_TERM;
use super::properties::log_of;
use super::server::{Server, ServerState};
use super::settings::{Failover, Settings, SyncMode};
use faultline_protocol::prelude::*;

pub(super) fn logs(context: &EventContext, world: &World, settings: &Settings) -> Logs {
    let primary = context
        .view()
        .all::<Server>()
        .filter_map(|(_, server)| server)
        .filter(|server| server.leads())
        .max_by_key(|primary| primary.term);
    Logs {
        title: match settings.strategy {
            SyncMode::Applied => Text::new("WALs", "各库的 WAL"),
            _ => Text::new("Binlogs", "各库的 binlog"),
        },
        epochs: Text::new("term", "任期"),
        servers: settings.servers().filter_map(|node| server_log(node, primary, context, world)).collect(),
        quorums: Vec::new(),
        broken: None,
    }
}

fn server_log(node: NodeId, primary: Option<&Server>, context: &EventContext, world: &World) -> Option<ServerLog> {
    let view = context.view();
    let (server, disk) = view.node::<Server>(node)?;
    let log = log_of(&view, node)?;
    let before =
        log_of(&View::new(context.step(), context.trace, context.before), node).map_or(0, |before| log.shared(before));
    let durable = log.shared(&disk.log);
    let applied = server.map_or(0, |server| server.applied);
    let entries = (1..).zip(&log.0).map(|(index, write)| {
        let is_divergent =
            primary.is_some_and(|primary| write.term < primary.term && primary.log.get(index) != Some(*write));
        let state = match index {
            _ if is_divergent => EntryState::Conflicting,
            _ if index <= applied => EntryState::Decided,
            _ if index <= durable => EntryState::OnDisk,
            _ => EntryState::InMemory,
        };
        Some(LogEntry {
            epoch: Epoch::of(write.term),
            value: Some(write.value.to_string()),
            state,
            is_new: index > before,
        })
    });
    let role =
        server.map_or(ServerRole::Down, |server| if server.leads() { ServerRole::Leads } else { ServerRole::Follows });
    let term = server.map_or(disk.term.map_or(FIRST_TERM, |(term, _)| term), |server| server.term);
    let lease = server.and_then(|server| lease(server, node, world));
    Some(ServerLog { node, role, epoch: Epoch::of(term), snapshot: 0, entries: entries.collect(), applied, lease })
}

fn lease(server: &Server, node: NodeId, world: &World) -> Option<Lease> {
    let ServerState::Leads(primary) = &server.state else { return None };
    let is_valid = server.settings.failover == Failover::Fenced && primary.has_lease(world.monotonic(node));
    let ends = world.clock(node).instant_of(is_valid.then_some(primary.lease_ends)?);
    Some(Lease { ends, length: server.settings.lease() })
}
