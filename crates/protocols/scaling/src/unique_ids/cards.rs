//! State cards and message labels: each generator's last ID, its clock, its worker ID or its segment.

use super::client::Client;
use super::database::Database;
use super::generator::{Disk, Generator, Wait};
use super::id::Id;
use super::message::{Message, Reason};
use super::registry::Registry;
use super::segments::SegmentGenerator;
use super::settings::{Format, Settings, Strategy};
use super::shards::Spread;
use crate::cards::{band, checked, fraction, joined, number};
use faultline_protocol::prelude::*;
use std::ops::Range;

/// How many of the latest messages are searched for IDs.
const RECENT_MESSAGES: usize = 64;

const LAST_ID: Text = Text::new("last ID", "最新 ID");

pub(super) fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
    let view = context.view();
    let recent = recent_ids(context);
    let card = |node: NodeId| {
        if let Some((client, _)) = view.node::<Client>(node) {
            client_card(client, settings)
        } else if let Some((generator, disk)) = view.node::<Generator>(node) {
            let card = snowflake_card(issuer_card(Icon::Server, node, &recent), generator, node, &view, world);
            with_limit(card, disk, settings)
        } else if let Some((generator, _)) = view.node::<SegmentGenerator>(node) {
            segment_card(issuer_card(Icon::Server, node, &recent), generator)
        } else if let Some((database, disk)) = view.node::<Database>(node) {
            let is_store = node == settings.store();
            let card = if is_store { Card::new(Icon::Database) } else { issuer_card(Icon::Database, node, &recent) };
            let next = database.map(Database::next).or(disk.next());
            let card = card.optional(Text::new("next ID", "下一个 ID"), next.map(literal));
            match settings.strategy {
                Strategy::Steps => card.field(Text::new("step", "步长"), literal(settings.increment)),
                _ => card,
            }
        } else if let Some((_, disk)) = view.node::<Registry>(node) {
            let reported = disk.all().iter().map(|registration| registration.time).max();
            Card::new(Icon::Coordinator)
                .optional(Text::new("last report", "最近上报"), reported.map(|time| literal(format!("{time} ms"))))
                .field(Text::new("workers", "已注册"), literal(disk.all().len()))
        } else {
            issuer_card(Icon::Server, node, &recent)
        }
    };
    view.nodes().map(card).collect()
}

/// The latest IDs with their generators, the newest first. They come from a bounded tail of the trace, because a
/// generator that restarts has forgotten the ID that it repeats.
fn recent_ids(context: &EventContext) -> Vec<(NodeId, Id)> {
    let trace = context.trace;
    let event = context.event;
    let sent = trace.messages.partition_point(|message| trace.event_of(message.sent) <= event);
    let recent = trace.messages[..sent].iter().rev().take(RECENT_MESSAGES);
    recent
        .filter_map(|message| match *message.payload.get()? {
            Message::Issued { id, .. } => Some((message.name.from, id)),
            _ => None,
        })
        .collect()
}

fn issuer_card(icon: Icon, node: NodeId, recent: &[(NodeId, Id)]) -> Card {
    let mut earlier = recent.iter().skip_while(|(issuer, _)| *issuer != node);
    let last = earlier.next().map(|(_, id)| *id);
    let alert = if earlier.clone().any(|(_, id)| Some(*id) == last) {
        Some(Text::new("Duplicate ID", "ID 重复"))
    } else {
        let has_decreased = earlier.any(|(issuer, id)| *issuer == node && Some(*id) > last);
        has_decreased.then_some(Text::new("ID decreased", "ID 变小"))
    };
    Card::new(icon).with(LAST_ID, checked(last.map(|id| literal(id.short())), alert.is_some())).alert(alert)
}

fn snowflake_card(card: Card, generator: Option<&Generator>, node: NodeId, view: &View, world: &World) -> Card {
    let clock = world.clock(node);
    let error = clock.wall_error_micros(world.now());
    let offset = Span::micros(error.unsigned_abs()).short();
    let offset = match error {
        // The offset of a drifting clock would change with every event.
        _ if clock.rate_error_ppm() != 0 => Some(Text::new("drifting", "漂移")),
        0 => None,
        1.. => Some(say!("{offset} ahead", "快 {offset}")),
        _ => Some(say!("{offset} behind", "慢 {offset}")),
    };
    let worker = generator.and_then(Generator::worker);
    let mut others = view.all::<Generator>().filter(|(other, _)| *other != node);
    let is_shared = worker.is_some() && others.any(|(_, other)| other.and_then(Generator::worker) == worker);
    let clock_label = Text::new("clock", "时钟");
    let worker_label = Text::new("worker", "机器号");
    let labelled = |label: &Text, value: Text| Band::new(BandKind::FalseBelief, joined(label, " ", &value), value);
    let condition = match generator.and_then(|generator| generator.wait) {
        Some(Wait::Sleep(_)) => band(BandKind::Waiting, ["waits for the clock", "waits"], ["等时钟追上", "等待"]),
        Some(Wait::Millisecond) => band(BandKind::Waiting, ["sequence exhausted", "waits"], ["序列号用尽", "等待"]),
        _ if is_shared => number(worker).map(|worker| labelled(&worker_label, worker)),
        _ => offset.clone().map(|offset| labelled(&clock_label, offset)),
    };
    let is_off = offset.is_some();
    card.with(clock_label, checked(offset.or(Some(Text::new("correct", "准确"))), is_off))
        .with(worker_label, checked(number(worker), is_shared))
        .band(condition)
}

fn with_limit(mut card: Card, disk: &Disk, settings: &Settings) -> Card {
    if settings.remembers {
        card = card
            .optional(Text::new("timestamp limit", "时间上限"), disk.limit.map(|time| literal(format!("{time} ms"))));
        // Show the limit before the worker ID, because it explains a rejection.
        card.fields[2..].reverse();
    }
    card
}

fn range(ids: &Range<u64>) -> Text {
    literal(format!("{}–{}", ids.start, ids.end.saturating_sub(1)))
}

const SEGMENT: Text = Text::new("segment", "号段");

fn segment_card(card: Card, generator: Option<&SegmentGenerator>) -> Card {
    let current = generator.and_then(SegmentGenerator::segment).map(|ids| range(&ids));
    let condition = match current.clone() {
        Some(_) if generator.is_some_and(|generator| generator.left() == 0) => {
            band(BandKind::Waiting, ["no IDs left", "empty"], ["号段用尽", "用尽"])
        }
        ids => ids.map(|ids| Band::new(BandKind::Held, joined(&SEGMENT, " ", &ids), ids)),
    };
    card.optional(SEGMENT, current)
        .optional(Text::new("prefetched", "预取号段"), generator.and_then(SegmentGenerator::spare).map(range))
        .band(condition)
}

/// The last digits, in which an ID and its nearest double differ.
fn digits(id: Id) -> Text {
    match id {
        Id::Snowflake(value) => literal(format!("…{:06}", value % 1_000_000)),
        _ => literal(id.short()),
    }
}

fn shown(id: Id, settings: &Settings) -> Text {
    if settings.format == Format::Integer { literal(id.short()) } else { digits(id) }
}

fn client_card(client: Option<&Client>, settings: &Settings) -> Card {
    let mut card = Card::new(Icon::Client);
    let latest = client.and_then(|client| client.latest);
    if settings.fills_shards() {
        let spread = client.and_then(|client| client.spread.as_ref());
        let is_skewed = spread.is_some_and(Spread::is_skewed);
        let fullest = spread.map(|spread| fraction(spread.most, spread.total));
        card = card
            .with(Text::new("largest shard", "最大分片"), checked(fullest, is_skewed))
            .field(Text::new("shard by", "分片规则"), literal(format!("ID mod {}", settings.shards)))
            .alert(is_skewed.then_some(Text::new("Skewed", "数据倾斜")));
    }
    if settings.has_competitor {
        let first = client.and_then(|client| client.first);
        card = card.optional(Text::new("first ID", "首个 ID"), first.map(|id| shown(id, settings)));
    }
    card = card.optional(LAST_ID, latest.map(|id| shown(id, settings)));
    if settings.format == Format::JsonNumber {
        let parsed = latest.map(Id::through_javascript);
        card = card
            .with(Text::new("Value in JS", "JS 解析值"), checked(parsed.map(digits), parsed != latest))
            .alert((parsed != latest).then_some(Text::new("ID rounded", "精度丢失")));
    }
    let failed = client.map(Client::failed);
    card.optional(Text::new("received", "已取号"), number(client.map(|client| client.received)))
        .with(Text::new("failed", "失败"), checked(number(failed), failed > Some(0)))
}

pub(super) fn label(message: &Message, settings: &Settings) -> MessageLabel {
    match *message {
        Message::Next { request } => {
            MessageLabel::new(say!("order {request}: next ID", "订单 {request} 取号"), Text::new("next ID", "取号"))
        }
        Message::Issued { id, .. } => {
            let id = shown(id, settings);
            MessageLabel::new(joined(&Text::same("ID"), " = ", &id), id)
        }
        Message::Refused { reason, .. } => {
            let long = match reason {
                Reason::ClockBehind(_) => Text::new("refused: clock behind", "拒绝：时钟落后"),
                Reason::StartFailed => Text::new("refused: not started", "拒绝：启动失败"),
                Reason::NoSegment => Text::new("refused: no segment", "拒绝：暂无号段"),
            };
            MessageLabel::new(long, Text::new("refused", "拒绝"))
        }
        Message::Reserve { length } => {
            MessageLabel::new(say!("reserve {length} IDs", "申请 {length} 个 ID"), Text::new("reserve", "申请号段"))
        }
        Message::Segment { ref ids } => MessageLabel::new(joined(&SEGMENT, " ", &range(ids)), range(ids)),
        Message::Register { time } => {
            MessageLabel::new(say!("register, clock {time} ms", "注册，时钟 {time} ms"), Text::new("register", "注册"))
        }
        Message::Worker { worker, reported } => {
            let short = say!("worker {worker}", "机器号 {worker}");
            let Some(time) = reported else { return MessageLabel::of(short) };
            MessageLabel::new(say!("last report {time} ms", "上次上报 {time} ms"), short)
        }
        Message::Report { .. } => MessageLabel::routine(Text::new("report time", "上报时间")),
    }
}
