//! State cards that all locks share: the clients, the storage, the token counter and key-based lock servers.

use super::client::Client;
use super::counter::Counter;
use super::recipe::Recipe;
use super::resource::{History, Resource};
use super::stage::{Holding, Stage};
use super::{Held, Hold};
use faultline_components::timing::clock;
use faultline_protocol::prelude::*;
use faultline_sim::trace::StretchKind;

const LOCK: Text = Text::new("lock", "锁");

/// A lock that a server has granted, and when its TTL ends in virtual time.
#[derive(Clone, Copy)]
pub struct Grant {
    pub hold: Hold,
    pub ends: Option<Instant>,
}

impl Grant {
    /// Converts the remaining TTL from the server's clock, which may drift.
    pub fn new(view: &View, server: NodeId, held: Held) -> Grant {
        let clock = clock(view, server);
        let ends = held.left.map(|left| clock.instant_of(clock.monotonic(view.step.at).after(left)));
        Grant { hold: held.hold, ends }
    }
}

/// The cards of all nodes. `grants` has the real holders; `None` while the service is unavailable.
pub fn cards<R: Recipe>(
    context: &EventContext,
    grants: Option<&[Grant]>,
    has_fencing: bool,
    server: &dyn Fn(NodeId) -> Card,
) -> Vec<Card> {
    let view = &context.view();
    let card = |node| {
        if let Some((client, _)) = view.node::<Client<R>>(node) {
            let Some(client) = client else { return Card::new(Icon::Client).optional(LOCK, None) };
            let grant = match grants {
                Some(grants) => grants.iter().find(|grant| grant.hold == client.hold()).copied(),
                None => Some(Grant { hold: client.hold(), ends: None }),
            };
            let believes = |at| client.belief(clock(view, node).monotonic(at)).is_some();
            let mut card = match client.displayed_stage() {
                Stage::Holding(holding) => holder(holding, grant, view.step.at, &believes),
                stage => contender(stage),
            };
            if let Some(band) = card.band.as_mut().filter(|band| band.kind == BandKind::Held && client.is_hung()) {
                band.label = Text::new("hangs while holding the lock", "业务卡死，仍持有锁");
                band.short = Text::new("hangs", "卡死");
            }
            card
        } else if let Some((resource, disk)) = view.node::<Resource<R>>(node) {
            let (token_max, history) = Resource::state(resource, disk);
            storage(context, node, &history, has_fencing.then_some(token_max))
        } else if let Some((counter, disk)) = view.node::<Counter<R>>(node) {
            let last = Some(Counter::last(counter, disk)).filter(|last| *last > 0);
            Card::new(Icon::Database).optional(Text::new("last token", "最新 token"), last.map(literal))
        } else {
            server(node)
        }
    };
    view.nodes().map(card).collect()
}

/// "token 2"
pub(super) fn token(token: u64) -> Text {
    literal(format_args!("token {token}"))
}

/// A client that does not consider itself the holder.
fn contender(stage: Stage) -> Card {
    let (value, band) = match stage {
        Stage::Asking => (Text::new("requested", "已请求"), None),
        Stage::Waiting => {
            let label = Text::new("awaiting lock", "等待锁");
            let short = Text::new("waiting", "等待");
            (Text::new("waiting", "等待中"), Some(Band::new(BandKind::Waiting, label, short)))
        }
        Stage::Drawing(_) | Stage::LookingAgain(_) => {
            let label = Text::new("granted, awaiting token", "已加锁，取 token");
            let short = Text::new("granted", "已加锁");
            (short.clone(), Some(Band::new(BandKind::Waiting, label, short)))
        }
        Stage::Releasing => (Text::new("releasing", "释放中"), None),
        Stage::Thinking | Stage::Holding(_) | Stage::Done => (Text::new("not held", "未持有"), None),
    };
    Card::new(Icon::Client).field(LOCK, value).band(band)
}

/// A client in its critical section, whether or not the lock is still its own.
fn holder(holding: Holding, grant: Option<Grant>, now: Instant, believes: &dyn Fn(Instant) -> bool) -> Card {
    let band = |at, is_granted| {
        let (kind, label, short) = match (believes(at), is_granted, holding.until) {
            (true, true, _) => (BandKind::Held, Text::new("holds the lock", "持有锁"), Text::new("held", "已持有")),
            (true, false, _) => (
                BandKind::FalseBelief,
                Text::new("still thinks it holds the lock", "仍以为自己持有锁"),
                Text::new("stale holder", "自以为持有"),
            ),
            (false, _, Some(_)) => {
                (BandKind::Waiting, Text::new("lease expired", "租期已过"), Text::new("expired", "已过期"))
            }
            (false, _, None) => {
                (BandKind::Waiting, Text::new("session in doubt", "会话状态不明"), Text::new("in doubt", "不确定"))
            }
        };
        Band::new(kind, label, short)
    };
    let current = band(now, grant.is_some());
    let value = match (current.kind, holding.fencing_token) {
        (BandKind::FalseBelief, _) => FieldValue::Wrong(current.short.clone()),
        (BandKind::Held, Some(token)) => FieldValue::Text(say!("held, token {token}", "token {token}")),
        _ => FieldValue::Text(current.short.clone()),
    };
    let ends = grant.and_then(|grant| grant.ends).filter(|ends| *ends > now);
    let expiry = ends.map(|at| Expiry { at, label: None, then: Some(band(at, false)) });
    Card::new(Icon::Client).with(LOCK, value).band(Some(current)).expiry(expiry)
}

/// `fence` is the highest token seen, if writes carry tokens.
fn storage(context: &EventContext, node: NodeId, history: &History, fence: Option<Option<u64>>) -> Card {
    let card = Card::new(Icon::Database);
    let label = Text::new("written by", "写入者");
    let card = match history.writers[0].map(|hold| context.display_name(hold.client)) {
        None => card.optional(label, None),
        Some(name) if is_stale(context, node, history) => {
            let data = say!("{name}'s stale data", "{} 的旧数据", name.zh);
            let band = Band::new(BandKind::Wrong, data, Text::new("overwritten", "被覆盖"));
            card.with(label, FieldValue::Wrong(name)).band(Some(band)).alert(Some(Text::new("Stale write", "被覆盖")))
        }
        Some(name) => {
            let band = Band::new(BandKind::Value, say!("{name}'s data", "{} 的数据", name.zh), name.clone());
            card.field(label, name).band(Some(band))
        }
    };
    match fence {
        None => card.field(Text::same("fencing"), Text::new("off", "未开启")),
        Some(token_max) => card
            .optional(Text::new("max token", "最大 token"), token_max.map(literal))
            .optional(Text::new("rejected", "已拒绝"), history.rejected.map(token)),
    }
}

/// Whether the last write overwrote that of a later holder. No node knows the order of grants, so this searches the trace,
/// but only from that write back to the nearest grant.
fn is_stale(context: &EventContext, node: NodeId, history: &History) -> bool {
    let trace = context.trace;
    let written = clock(&context.view(), node).instant_of(history.written_at);
    let begun = trace
        .stretches
        .partition_point(|stretch| stretch.from <= context.event && trace.event(stretch.from).at <= written);
    let latest = trace.stretches[..begun].iter().rev().find_map(|stretch| match stretch.what {
        StretchKind::Condition(Condition { kind: ConditionKind::Holds, subject }) => {
            let hold = Some(Hold { client: stretch.node, number: subject.0 });
            history.writers.iter().position(|writer| *writer == hold)
        }
        _ => None,
    });
    latest.is_some_and(|index| index > 0)
}

/// Whether the client that took a lock is running but no longer knows about it.
fn is_orphaned<R: Recipe>(view: &View, hold: Hold) -> bool {
    let client = view.node::<Client<R>>(hold.client).and_then(|(client, _)| client);
    client.is_some_and(|client| client.hold() != hold || matches!(client.stage(), Stage::Thinking | Stage::Done))
}

/// The band of a server at which a client holds the lock, with an optional remark.
pub fn lock_band(owner: Text, remark: Option<Text>) -> Band {
    let label = match remark {
        Some(remark) => say!("lock = {owner} ({remark})", "lock = {}（{}）", owner.zh, remark.zh),
        None => say!("lock = {owner}", "lock = {}", owner.zh),
    };
    Band::new(BandKind::Value, label, owner)
}

/// A cache server that stores the lock as a key with a TTL of the given length.
pub fn key_server<R: Recipe>(
    context: &EventContext,
    node: NodeId,
    grant: Option<Grant>,
    remark: Option<Text>,
    length: Span,
) -> Card {
    let view = &context.view();
    let is_up = |node: NodeId| context.after.get(node.index()).is_some_and(|node| node.status().is_some());
    let card = Card::new(Icon::Cache);
    let key = Text::same("lock");
    let ttl = Text::same("TTL");
    let Some(Grant { hold, ends }) = grant else {
        return card.optional(key, is_up(node).then_some(Text::new("free", "空闲"))).lease(ttl, None);
    };
    let is_orphaned = is_orphaned::<R>(view, hold);
    let owner = context.display_name(hold.client);
    let card = card.field(key, owner.clone());
    let Some(ends) = ends else {
        return card
            .field(ttl, Text::new("none", "未设置"))
            .band(Some(lock_band(owner, Some(Text::new("no TTL", "无 TTL")))))
            .alert((is_orphaned || !is_up(hold.client)).then_some(Text::new("Stuck lock", "死锁")));
    };
    // The owner is known from the previous band, so a short one keeps the remark.
    let remark = is_orphaned.then_some(Text::new("orphaned", "无人释放")).or(remark);
    let band = Band { short: remark.clone().unwrap_or_else(|| owner.clone()), ..lock_band(owner, remark) };
    let expiry = Expiry { at: ends, label: Some(Text::new("TTL expires", "锁过期")), then: None };
    card.lease(ttl, Some(Lease { ends, length: length.max(ends.since(view.step.at)) }))
        .band(Some(band))
        .expiry((ends > view.step.at).then_some(expiry))
}
