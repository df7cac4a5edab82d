//! Multi-Paxos's state cards and message labels.

use super::log::{Command, Disk, Proposal};
use super::message::Message;
use super::server::{Server, ServerState};
use super::settings::{SERVERS_MAX, Settings};
use faultline_components::consensus::cards::{
    COUNTER, Clients, configuration_text, heartbeat_label, request_label, response_label, server_numbers, snapshot_cell,
};
use faultline_components::consensus::client::Response;
use faultline_components::consensus::{Number, Request};
use faultline_components::leading::{running_lease, with_leader_band};
use faultline_protocol::prelude::*;

pub(super) fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
    let view = context.view();
    let clients = Clients::of::<Message>(&view);
    let servers: Vec<&Server> = view.all::<Server>().filter_map(|(_, server)| server).collect();
    let card = |node| {
        let Some((server, disk)) = view.node::<Server>(node) else { return clients.card(node, world) };
        let lease = running_lease(world, node, server.and_then(Server::lease), settings.lease_used());
        let card = fields(server, disk, settings).lease(Text::new("lease", "租约"), lease);
        match server {
            Some(server) => with_band(card, server, &servers, lease).alert(alert(server, &servers)),
            None => card,
        }
    };
    view.nodes().map(card).collect()
}

fn fields(server: Option<&Server>, disk: &Disk, settings: &Settings) -> Card {
    let Disk { promised, snapshot, accepted, .. } = server.map_or(disk, |server| &server.written);
    let cell = |slot| {
        if slot <= snapshot.slots {
            return Some(snapshot_cell());
        }
        let Proposal { number, command } = *accepted.get(&slot)?;
        let text = match command {
            Command::Nothing => "noop".to_owned(),
            Command::Members(members) => configuration_text(members),
            Command::Add(_) | Command::Read(_) => settings.called(command),
        };
        let term = number.round.saturating_sub(1) * u32::from(SERVERS_MAX) + u32::from(number.proposer);
        Some(LogCell { text, term, is_committed: server.is_some_and(|server| server.knows(slot)) })
    };
    Card::new(Icon::Server)
        .log(Text::new("log", "日志"), accepted.last().map_or(snapshot.slots, |(slot, _)| *slot), &cell)
        .optional(Text::new("promised", "已承诺"), promised.map(literal))
        .optional(COUNTER, server.map(|server| literal(server.counter.value)))
        .optional(Text::new("applied", "已执行到"), server.map(|server| literal(server.applied)))
        .optional(Text::new("voters", "投票成员"), server.map(|server| literal(voters(server))))
}

/// The next slot's voters and, during a membership change, their successors: "1–3 → 3–5".
fn voters(server: &Server) -> String {
    match server.voters().groups {
        [now, 0] => server_numbers(now),
        [now, next] => format!("{} → {}", server_numbers(now), server_numbers(next)),
    }
}

fn with_band(card: Card, server: &Server, servers: &[&Server], lease: Option<Lease>) -> Card {
    let ballot = |number: Number| {
        let voters = voters(server);
        match server.groups.next_change(0) {
            Some(_) => say!("ballot {number}, voters {voters}", "编号 {number}，投票成员 {voters}"),
            None => say!("ballot {number}", "编号 {number}"),
        }
    };
    match &server.state {
        ServerState::Leader(own) => {
            let is_stale = servers.iter().filter_map(|other| other.leadership()).any(|it| it.number > own.number);
            with_leader_band(card, &ballot(own.number), &own.number.to_string(), is_stale, lease)
        }
        ServerState::Candidate(candidacy) => {
            let ballot = ballot(candidacy.number);
            let label = say!("Candidate, {ballot}", "Candidate，{}", ballot.zh);
            card.band(Some(Band::new(BandKind::Waiting, label, Text::same("Candidate"))))
        }
        ServerState::Follower => card,
    }
}

/// Flags divergence from another server. Only the slots that a card shows are compared.
fn alert(server: &Server, servers: &[&Server]) -> Option<Text> {
    let chosen = |server: &Server, slot| {
        server.written.accepted.get(&slot).filter(|_| server.knows(slot)).map(|proposal| proposal.command)
    };
    let differs = |other: &&Server| {
        let mut slots = server.written.accepted.iter().rev().take(Card::LOG_CELLS_MAX);
        slots.any(|(slot, _)| chosen(server, *slot).zip(chosen(other, *slot)).is_some_and(|(own, its)| own != its))
            || (server.applied == other.applied && server.counter.value != other.counter.value)
    };
    servers.iter().any(differs).then(|| Text::new("Diverged", "状态分叉"))
}

pub(super) fn label(message: &Message, context: &EventContext, settings: &Settings) -> MessageLabel {
    let named = |name: &'static str, content: Text| {
        MessageLabel::new(say!("{name} {content}", "{name} {}", content.zh), Text::same(name))
    };
    let in_slot = |slot: u32, command: Command| match command {
        Command::Members(members) => {
            let voters = server_numbers(members);
            say!("voters {voters} in slot {slot}", "槽位 {slot} = 成员 {voters}")
        }
        _ => {
            let command = settings.called(command);
            say!("{command} in slot {slot}", "槽位 {slot} = {command}")
        }
    };
    let ack = || MessageLabel { long: Text::new("ack", "确认"), ..heartbeat_label() };
    match message {
        Message::Prepare { number, .. } => named("Prepare", say!("ballot {number}", "编号 {number}")),
        Message::Promise { number, accepted, .. } => {
            let report = match &accepted[..] {
                [] => return named("Promise", literal(*number)),
                [(slot, proposal)] => in_slot(*slot, proposal.command),
                [(first, _), (second, _)] => say!("has slots {first}, {second}", "已有槽位 {first}、{second}"),
                [(first, _), .., (last, _)] => say!("has slots {first}…{last}", "已有槽位 {first}…{last}"),
            };
            named("Promise", say!("{number}, {report}", "{number}，{}", report.zh))
        }
        Message::Refuse { promised } => MessageLabel::new(
            say!("Reject: promised {promised}", "拒绝：已承诺 {promised}"),
            Text::new("Reject", "拒绝"),
        ),
        Message::Accept { slot, command, .. } => named("Accept", in_slot(*slot, *command)),
        Message::Accepted { slot, .. } => named("Accepted", say!("slot {slot}", "槽位 {slot}")),
        Message::Heartbeat { .. } => heartbeat_label(),
        Message::Following { lacks, .. } => {
            let long = match &lacks[..] {
                [] => return ack(),
                [slot] => say!("missing slot {slot}", "缺少槽位 {slot}"),
                [first, .., last] => say!("missing slots {first}…{last}", "缺少槽位 {first}…{last}"),
            };
            MessageLabel::new(long, Text::new("missing", "缺槽位"))
        }
        Message::Snapshot { snapshot, .. } => {
            let last = snapshot.slots;
            named("Snapshot", say!("up to slot {last}", "截至槽位 {last}"))
        }
        // The logs show a command by its label, so the request introduces it.
        Message::Add { number } => {
            let command = settings.called(Command::Add(Request { client: context.step().node, number: *number }));
            let long = say!("add 1 (command {command})", "加 1（命令 {command}）");
            MessageLabel { long, ..request_label(false) }
        }
        Message::Read { .. } => request_label(true),
        &Message::Value { number, value } => response_label(Response::Value { number, value }, context),
        &Message::NotLeader { number, leader } => response_label(Response::NotLeader { number, leader }, context),
    }
}
