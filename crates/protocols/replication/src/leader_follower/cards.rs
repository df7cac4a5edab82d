//! The state cards and message labels of a primary and its replicas.

use super::leader::PrimaryState;
use super::log::{Disk, FIRST_TERM, Log};
use super::message::Message;
use super::monitor::FailoverMonitor;
use super::server::{Server, ServerState};
use super::settings::{Failover, Settings, SyncMode};
use crate::components::register::calls::listed;
use crate::components::register::cards::{self, Clients, KEY, LOST_WRITE, assignment, named, value_band};
use faultline_components::consensus::cards::heartbeat_label;
use faultline_components::leading::{lease_expiry, running_lease};
use faultline_protocol::prelude::*;

const TERM: Text = Text::new("term", "任期");

/// The cluster state that a server's card depends on.
struct Cluster<'a> {
    /// The primary of the latest term, if it is up.
    primary: Option<&'a Server>,
    clients: Clients<'a>,
    world: &'a World,
    settings: &'a Settings,
}

pub(super) fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
    let view = context.view();
    let servers = || view.all::<Server>().filter_map(|(_, server)| server);
    let term = servers().map(|server| server.term).max();
    let primary = servers().find(|server| server.leads() && Some(server.term) == term);
    let cluster = Cluster { primary, clients: Clients::of::<Message>(&view, world), world, settings };
    let card = |node| {
        if let Some((server, disk)) = view.node::<Server>(node) {
            cluster.server_card(node, server, disk)
        } else if let Some((monitor, disk)) = view.node::<FailoverMonitor>(node) {
            monitor_card(monitor, disk)
        } else {
            cluster.clients.card(node, &|value| cluster.is_lost(value))
        }
    };
    view.nodes().map(card).collect()
}

fn durable_term(disk: &Disk) -> u32 {
    disk.term.map_or(FIRST_TERM, |(term, _)| term)
}

fn monitor_card(monitor: Option<&FailoverMonitor>, disk: &Disk) -> Card {
    let failover = Text::new("failover", "故障切换");
    let band =
        monitor.filter(|it| it.candidates.is_some()).map(|_| Band::new(BandKind::Waiting, failover.clone(), failover));
    Card::new(Icon::Coordinator).field(TERM, literal(durable_term(disk))).band(band)
}

/// Whether a log ends in a write of an earlier term that the primary lacks.
fn has_diverged(log: &Log, primary: &Server) -> bool {
    let last = log.position(log.end());
    last.term < primary.term && !primary.log.reaches(last)
}

fn with_value(state: &Text, server: &Server) -> Text {
    let value = assignment(server.value.as_slice());
    say!("{state}, {value}", "{}，{}", state.zh, value.zh)
}

impl Cluster<'_> {
    fn is_lost(&self, value: u32) -> bool {
        self.primary.is_some_and(|primary| primary.term > FIRST_TERM && !primary.log.has(value))
    }

    fn server_card(&self, node: NodeId, server: Option<&Server>, disk: &Disk) -> Card {
        let log = server.map_or(&disk.log, |server| &server.log);
        let cell = |index| {
            let write = log.get(index)?;
            let text = if write.value < 100 { format!("x={}", write.value) } else { write.value.to_string() };
            Some(LogCell { text, term: write.term, is_committed: server.is_some_and(|it| index <= it.applied) })
        };
        let card = Card::new(Icon::Database)
            .log(Text::same(self.settings.strategy.log_name()), log.end(), &cell)
            .with(KEY, server.map_or(FieldValue::Absent, |server| self.value(server)))
            .field(TERM, literal(server.map_or(durable_term(disk), |server| server.term)));
        let Some(server) = server else { return card };
        match &server.state {
            ServerState::Leads(primary) => self.with_primary_band(card, node, server, primary),
            ServerState::Follows(_) => card.band(self.replica_band(node, server)).alert(self.replica_alert(server)),
        }
    }

    fn value(&self, server: &Server) -> FieldValue {
        let value = listed(server.value.as_slice());
        match self.primary.filter(|it| it.value != server.value && it.applied >= server.applied) {
            Some(primary) if !self.clients.is_load => {
                FieldValue::Wrong(literal(format_args!("{value} ≠ {}", listed(primary.value.as_slice()))))
            }
            _ => FieldValue::Text(value),
        }
    }

    fn with_primary_band(&self, card: Card, node: NodeId, server: &Server, own: &PrimaryState) -> Card {
        let fenced = Band::new(
            BandKind::Waiting,
            Text::new("fenced: rejects requests", "租约到期，拒绝请求"),
            Text::new("fenced", "已隔离"),
        );
        if server.is_fenced(self.world.monotonic(node)) {
            return card.band(Some(fenced));
        }
        let successor = self.primary.filter(|primary| primary.term > server.term);
        let is_waiting = self.settings.strategy != SyncMode::Asynchronous && !own.writers.is_empty();
        let primary = Text::new("Primary", "主库");
        let (kind, state, short) = if successor.is_some() {
            let old = Text::new("Old primary", "旧主库");
            (BandKind::FalseBelief, old.clone(), old)
        } else if own.is_degraded {
            (BandKind::Leader, Text::new("Primary, now async", "主库，退化为异步"), Text::new("async", "异步"))
        } else if is_waiting && !self.clients.is_load {
            (BandKind::Waiting, Text::new("Primary, awaits ACK", "主库，等待 ACK"), Text::new("awaits ACK", "等 ACK"))
        } else {
            (BandKind::Leader, primary.clone(), primary)
        };
        let label = if self.clients.is_load || server.value.is_none() { state } else { with_value(&state, server) };
        let alert = match successor {
            Some(new) => {
                let has_written = new.log.position(new.log.end()).term == new.term;
                (has_written && has_diverged(&server.log, new)).then(|| Text::new("Split brain", "脑裂"))
            }
            None => self.clients.witnessed().any(|value| self.is_lost(value)).then_some(LOST_WRITE),
        };
        let ends = (self.settings.failover == Failover::Fenced).then_some(own.lease_ends);
        let lease = running_lease(self.world, node, ends, self.settings.lease());
        card.band(Some(Band::new(kind, label, short))).alert(alert).expiry(lease.map(|it| lease_expiry(it, fenced)))
    }

    fn replica_band(&self, node: NodeId, server: &Server) -> Option<Band> {
        let is_lagging = server.applied < server.log.end();
        let (kind, state) = if self.primary.is_some_and(|primary| has_diverged(&server.log, primary)) {
            (BandKind::Wrong, Text::new("diverged", "已分叉"))
        } else if is_lagging && self.world.monotonic(node) < server.locked_until {
            (BandKind::Waiting, Text::new("apply blocked", "回放被阻塞"))
        } else if self.clients.is_load {
            return None;
        } else if is_lagging {
            (BandKind::Waiting, Text::new("lagging", "复制延迟"))
        } else {
            return value_band(server.value.as_slice());
        };
        Some(Band::new(kind, with_value(&state, server), state))
    }

    fn replica_alert(&self, server: &Server) -> Option<Text> {
        if server.value != server.log.get(server.applied).map(|write| write.value) {
            return Some(Text::new("Out of order", "回放乱序"));
        }
        let stays_diverged = !self.settings.rewinds && self.primary.is_some_and(|it| has_diverged(&server.log, it));
        stays_diverged.then(|| Text::new("Diverged", "日志分叉"))
    }
}

pub(super) fn label(message: &Message, mode: SyncMode) -> MessageLabel {
    let log = mode.log_name();
    let position = |index: u32| say!("position {index}", "位点 {index}");
    let term = |term: &u32| say!("(term {term})", "任期 {term}");
    match message {
        Message::Client(message) | Message::PassBack { response: message, .. } => cards::label(message),
        Message::PassOn(request) => named(Text::new("forward", "转发"), &cards::request_label(request.verb).long),
        Message::Follow { term: number } => {
            let long = say!("follow me, term {number}", "切主通知，任期 {number}");
            MessageLabel::new(long, Text::new("repoint", "切主"))
        }
        Message::Subscribe { term_ends, .. } => {
            let next = term_ends.last().map_or(0, |end| end.index) + 1;
            let request = match mode {
                SyncMode::Applied => Text::new("request WAL", "请求 WAL"),
                _ => Text::new("binlog dump", "请求 binlog"),
            };
            named(request, &position(next))
        }
        Message::Log { writes, .. } => match &writes[..] {
            [] => MessageLabel::new(say!("no new {log}", "无新 {log}"), Text::new("up to date", "已是最新")),
            [write] if write.is_large => {
                let value = write.value;
                named(Text::same(log), &say!("x = {value} (large)", "x = {value}（大事务）"))
            }
            [write] => named(Text::same(log), &assignment(&[write.value])),
            [.., last] => named(Text::same(log), &literal(format_args!("… x = {}", last.value))),
        },
        Message::Received { index, .. } => named(Text::same("ACK"), &position(*index)),
        Message::Applied { index, .. } => named(Text::new("applied", "已回放"), &position(*index)),
        Message::Heartbeat { .. } | Message::Lease { .. } => heartbeat_label(),
        Message::Poll { .. } => MessageLabel::of(Text::new("position?", "查询位点")),
        Message::Position { term_ends, .. } => {
            MessageLabel::new(position(term_ends.last().map_or(0, |end| end.index)), Text::new("position", "位点"))
        }
        Message::Promote { term: number, .. } => named(Text::new("promote", "升为主库"), &term(number)),
    }
}
