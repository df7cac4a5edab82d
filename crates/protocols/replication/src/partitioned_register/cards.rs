//! The state cards and message labels of a register in a partition.

use super::lease::{self, LeaseState};
use super::majority;
use super::message::{Message, Request};
use super::properties::{StoredReplica, replicas};
use super::replica::{Tag, Version, values};
use super::settings::{S2, Settings, Strategy};
use crate::components::register::Verb;
use crate::components::register::calls::listed;
use crate::components::register::cards::{self, Clients, KEY, assignment, named, value_band};
use faultline_components::leading::{running_lease, with_leader_band};
use faultline_protocol::prelude::*;

pub(super) fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
    let view = context.view();
    let clients = Clients::of::<Message>(&view, world);
    let replicas = replicas(&view);
    let is_lost = |value| !clients.is_load && is_lost(value, &replicas, &clients);
    let card = |node| {
        if !settings.servers().any(|server| server == node) {
            return clients.card(node, &is_lost);
        }
        let replica = replicas
            .iter()
            .find(|replica| replica.node == node && (settings.strategy != Strategy::OneCopy || node == S2));
        let Some(StoredReplica { disk, .. }) = replica else {
            return Card::new(Icon::Server).field(Text::new("forwards to", "转发给"), context.display_name(S2));
        };
        let stored = disk.content.values();
        let card = Card::new(Icon::Database).field(KEY, listed(&stored));
        let card = with_version(card, disk.content.version, stored.len(), settings.strategy);
        // Under load the value changes with every request.
        let shown = if clients.is_load { &[][..] } else { &stored };
        let card = card.band(value_band(shown));
        match settings.strategy {
            Strategy::Lease => with_lease(card, node, shown, &view, world, settings),
            Strategy::Leader if node == S2 => with_leader_band(card, &detail(shown, 1), "", false, None),
            _ if !clients.is_load && awaits_quorum(&view, node) => {
                let value = assignment(shown);
                let label = say!("{value}, awaits quorum", "{}，等待多数派", value.zh);
                card.band(Some(Band::new(BandKind::Waiting, label, Text::new("waiting", "等待"))))
            }
            _ => card,
        }
    };
    view.nodes().map(card).collect()
}

pub(super) fn stale(view: &View, world: &World) -> Panel {
    let values: Vec<_> = replicas(view).iter().map(|replica| (replica.node, replica.disk.content.values())).collect();
    Clients::of::<Message>(view, world).stale(&values)
}

/// Whether every replica has dropped an acknowledged write for one that was not concurrent and had not seen it. This is
/// exact for scripts, which have at most two writes. With more, it reports a loss only until the next write.
fn is_lost(value: u32, replicas: &[StoredReplica], clients: &Clients) -> bool {
    let versions = || replicas.iter().filter_map(|replica| replica.disk.content.version);
    let accounts = |held: Version| {
        let is_ordered = clients.precedes(value, held.value) || clients.precedes(held.value, value);
        let may_have_seen = held.replaces.is_some_and(|replaced| !clients.precedes(replaced, value));
        held.value == value || may_have_seen || !is_ordered
    };
    versions().next().is_some() && !versions().any(accounts)
}

fn awaits_quorum(view: &View, node: NodeId) -> bool {
    view.node::<majority::Server>(node).and_then(|(server, _)| server).is_some_and(|server| server.open.is_some())
}

fn with_version(card: Card, version: Option<Version>, siblings: usize, strategy: Strategy) -> Card {
    let tag = version.map(|version| version.tag);
    match strategy {
        Strategy::Versions => card.field(Text::new("siblings", "并发版本"), literal(siblings)),
        Strategy::LastWrite => {
            let millis = tag.map(|tag| literal(format_args!("{} ms", tag.number / 1_000)));
            card.optional(Text::new("timestamp", "时间戳"), millis)
        }
        _ => {
            let text = |Tag { number, writer, .. }| match writer {
                Some(NodeId(writer)) if matches!(strategy, Strategy::Majority | Strategy::WriteBack) => {
                    literal(format_args!("{number}.{writer}"))
                }
                _ => literal(number),
            };
            card.optional(Text::new("version", "版本"), tag.map(text))
        }
    }
}

/// The detail on a leader's band: its value, or else its epoch.
fn detail(shown: &[u32], epoch: u32) -> Text {
    if shown.is_empty() { say!("epoch {epoch}", "任期 {epoch}") } else { assignment(shown) }
}

fn with_lease(card: Card, node: NodeId, shown: &[u32], view: &View, world: &World, settings: &Settings) -> Card {
    let label = Text::new("lease", "租约");
    let Some((Some(server), _)) = view.node::<lease::Server>(node) else { return card.lease(label, None) };
    let LeaseState::Leads(leader) = &server.state else { return card.lease(label, None) };
    let lease = running_lease(world, node, leader.lease.map(|(ends, _)| ends), settings.lease);
    let mut servers = view.all::<lease::Server>().filter_map(|(_, other)| other);
    let is_stale = servers.any(|other| other.epoch > server.epoch && matches!(other.state, LeaseState::Leads(_)));
    with_leader_band(card.lease(label, lease), &detail(shown, server.epoch), "", is_stale, lease)
}

pub(super) fn label(message: &Message) -> MessageLabel {
    let value = |version: &Option<Version>| assignment(&values(*version));
    let epoch = |epoch: &u32| say!("(epoch {epoch})", "任期 {epoch}");
    let replicate = Text::new("replicate", "复制");
    let ack = MessageLabel::of(Text::same("ACK"));
    match message {
        Message::Client(message) => cards::label(message),
        Message::Forward { request } => {
            let verb = request.writes.map_or(Verb::Read, Verb::Write);
            named(Text::new("forward", "转发"), &cards::request_label(verb).long)
        }
        Message::Response { request: Request { writes: Some(_), .. }, .. } => MessageLabel::of(Text::same("OK")),
        Message::Response { values, .. } => MessageLabel::of(assignment(values)),
        Message::Request { .. } => MessageLabel::of(Text::new("query", "查询")),
        Message::Have { version, .. } => MessageLabel::of(value(version)),
        Message::Store { request, version } => {
            let name =
                if request.writes.is_some() { Text::new("store", "保存") } else { Text::new("write back", "回写") };
            named(name, &assignment(&[version.value]))
        }
        Message::Stored { .. } | Message::Accepted { .. } => ack,
        Message::Update { content } => named(replicate, &assignment(&content.values())),
        Message::CatchUp { content } => named(Text::new("resync", "重新同步"), &assignment(&content.values())),
        Message::Replicate { version, .. } => named(replicate, &value(version)),
        Message::Elect { epoch: number } => named(Text::new("campaign", "竞选"), &epoch(number)),
        Message::Vote { .. } => MessageLabel::of(Text::new("vote", "投票")),
        Message::Superseded { epoch: number } => named(Text::new("reject", "拒绝"), &epoch(number)),
    }
}
