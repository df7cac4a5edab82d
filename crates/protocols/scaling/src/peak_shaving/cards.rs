//! State cards and message labels: the stock in Redis and in the database, the backlog, and the buyers' results.

use super::broker::Broker;
use super::buyers::Buyers;
use super::database::OrderDatabase;
use super::message::{Decision, Message, Reply, RequestId};
use super::redis::Redis;
use super::settings::{BUYERS, Settings, Strategy};
use super::tables::{Anomaly, Tables};
use crate::cards::{band, checked, fraction, joined, listed, number};
use faultline_protocol::prelude::*;
use faultline_sim::recorder::Status;
use faultline_sim::world::Action;

/// A larger stock changes too often for a band.
const STOCK_BAND_MAX: i64 = 12;

const STOCK: Text = Text::new("stock", "库存");

pub(super) fn cards(view: &View, world: &World, settings: &Settings) -> Vec<Card> {
    let card = |node| {
        if let Some((buyers, _)) = view.node::<Buyers>(node) {
            buyers_card(buyers)
        } else if let Some((redis, _)) = view.node::<Redis>(node) {
            let is_primary = redis.is_some() && primary(view) == Some(node);
            redis_card(redis, is_primary.then(|| settled_stock(view, world, settings)).flatten())
        } else if let Some((broker, log)) = view.node::<Broker>(node) {
            broker_card(broker, broker.map_or(log.backlog(), Broker::backlog) as u32, world.monotonic(node), settings)
        } else if let Some((database, disk)) = view.node::<OrderDatabase>(node) {
            database_card(database, disk, settings)
        } else {
            Card::new(Icon::Balancer)
        }
    };
    view.nodes().map(card).collect()
}

fn buyers_card(buyers: Option<&Buyers>) -> Card {
    let outcomes = buyers.map(|buyers| buyers.outcomes);
    let timeouts = outcomes.map(|outcomes| outcomes.timeouts);
    let timing_out = band(BandKind::Wrong, ["requests time out", "timeouts"], ["请求超时", "超时"]);
    Card::new(Icon::Client)
        .optional(Text::new("succeeded", "抢购成功"), number(outcomes.map(|outcomes| outcomes.bought)))
        .optional(Text::new("rejected", "被拒绝"), number(outcomes.map(|outcomes| outcomes.rejected)))
        .with(Text::new("timeouts", "超时"), checked(number(timeouts), timeouts > Some(0)))
        .band(timing_out.filter(|_| outcomes.is_some_and(|outcomes| outcomes.is_timing_out)))
}

/// The Redis that became the primary last, of those that are up.
fn primary(view: &View) -> Option<NodeId> {
    view.all::<Redis>().filter(|(_, redis)| redis.is_some_and(|redis| redis.is_master)).last().map(|(node, _)| node)
}

/// The database's stock, if no order is in progress. Only then must Redis agree with it.
fn settled_stock(view: &View, world: &World, settings: &Settings) -> Option<i64> {
    let (database, disk) = view.node::<OrderDatabase>(settings.database())?;
    let is_paused =
        |node: NodeId| world.status(node) != Status::Running && world.nodes()[node.index()].status().is_some();
    let is_settled = view.node::<Broker>(settings.broker())?.0?.backlog() == 0
        && database?.jobs().next().is_none()
        && !disk.rows.is_empty()
        && !view.nodes().any(|node| node != BUYERS && is_paused(node))
        && !world.enabled().into_iter().any(|action| may_settle_stock(action, view));
    is_settled.then(|| disk.left())
}

/// Whether an action may still turn a reservation into an order, or release it.
fn may_settle_stock(action: Action, view: &View) -> bool {
    let Action::Deliver(message) = action else { return matches!(action, Action::Perform(_) | Action::Sync(_)) };
    matches!(
        view.trace.message(message).payload.get(),
        Some(
            Message::Taken(_)
                | Message::Publish(_)
                | Message::Rejected(_)
                | Message::Order { .. }
                | Message::PutBack(_)
                | Message::Reset { .. }
        )
    )
}

fn stock_band(left: i64, kind: BandKind) -> Option<Band> {
    (left <= STOCK_BAND_MAX).then(|| Band::new(kind, joined(&STOCK, " = ", &literal(left)), literal(left)))
}

fn redis_card(redis: Option<&Redis>, in_database: Option<i64>) -> Card {
    let card = Card::new(Icon::Cache);
    let reserved = Text::new("reserved", "已预扣");
    let Some(redis) = redis else { return card.optional(STOCK, None).optional(reserved, None) };
    let left = redis.left;
    let marks = redis.marks.len() as i64;
    let differing = in_database.filter(|stock| *stock != left);
    let alert = match differing {
        _ if left + marks > redis.settings.stock.into() => Some(Text::new("Released twice", "重复回补")),
        Some(stock) if left < stock => Some(Text::new("Stock leaked", "少卖")),
        Some(_) => Some(Text::new("Stock too high", "库存虚高")),
        None => None,
    };
    let value = differing.map_or(literal(left), |stock| literal(format!("{left} ≠ {stock}")));
    let is_wrong = alert.is_some() || left < 0;
    card.with(STOCK, checked(Some(value), is_wrong))
        .field(reserved, literal(marks))
        .band(stock_band(left, if is_wrong { BandKind::Wrong } else { BandKind::Value }))
        .alert(alert)
}

fn broker_card(broker: Option<&Broker>, backlog: u32, now: LocalTime, settings: &Settings) -> Card {
    let limit = settings.queue_capacity();
    let regime = match broker.and_then(|broker| broker.longest_wait(now)) {
        _ if limit.is_some_and(|limit| backlog >= limit) => {
            band(BandKind::Waiting, ["queue full", "full"], ["队列已满", "已满"])
        }
        Some(wait) if wait + settings.service > settings.timeout => {
            band(BandKind::Wrong, ["wait exceeds the timeout", "too long"], ["排队已超时", "积压过久"])
        }
        Some(_) => band(BandKind::Waiting, ["orders wait in the queue", "backlog"], ["订单排队", "排队"]),
        None => None,
    };
    // A limit far above the demand would only distract.
    let backlog =
        limit.filter(|limit| *limit <= settings.buyers).map_or(literal(backlog), |limit| fraction(backlog, limit));
    Card::new(Icon::Queue)
        .field(Text::new("backlog", "积压"), backlog)
        .optional(Text::new("peak", "峰值"), number(broker.map(|broker| broker.backlog_max)))
        .band(regime)
}

fn database_card(database: Option<&OrderDatabase>, disk: &Tables, settings: &Settings) -> Card {
    let is_stocked = !disk.rows.is_empty();
    let for_worker = database.map(|database| database.pool.waiting.len() as u32);
    let for_lock = database.map(|database| database.locks.iter().map(|lock| lock.waiting.len() as u32).sum());
    let alert = disk.anomaly.map(|anomaly| match anomaly {
        Anomaly::Oversold => Text::new("Oversold", "超卖"),
        Anomaly::DuplicateOrder => Text::new("Duplicate order", "重复下单"),
        Anomaly::PaidOrderClosed => Text::new("Paid order closed", "订单被误关闭"),
    });
    let regime = if for_worker > Some(0) {
        band(BandKind::Waiting, ["overloaded: all workers busy", "overload"], ["过载：线程全忙", "过载"])
    } else if for_lock > Some(0) {
        band(BandKind::Waiting, ["workers wait for the row lock", "row lock"], ["线程等待行锁", "等行锁"])
    } else {
        stock_band(disk.left(), if alert.is_some() { BandKind::Wrong } else { BandKind::Value }).filter(|_| is_stocked)
    };
    let stock = is_stocked.then(|| listed(&mut disk.rows.iter().copied(), "+"));
    let sold = disk.sold;
    let closed = disk.orders.len() as u32 - disk.sold;
    let orders = if closed == 0 { literal(sold) } else { say!("{sold} + {closed} closed", "{sold}，关闭 {closed}") };
    let mut card = Card::new(Icon::Database)
        .with(STOCK, checked(stock, disk.anomaly == Some(Anomaly::Oversold)))
        .with(Text::new("orders", "订单"), checked(Some(orders), alert.is_some()));
    if settings.hold > Span::ZERO {
        card = card.optional(Text::new("lock queue", "等行锁"), number(for_lock));
    }
    if settings.strategy == Strategy::Direct && settings.buyers > settings.workers {
        card = card.optional(Text::new("queued", "排队"), number(for_worker));
    }
    card.field(Text::new("paid", "已支付"), literal(disk.paid)).band(regime).alert(alert)
}

pub(super) fn label(message: &Message, settings: &Settings) -> MessageLabel {
    let (request_id, en, zh) = match *message {
        Message::Buy(request_id @ RequestId { attempt: 0, .. }) => (request_id, "buy", "抢购"),
        Message::Buy(request_id) => (request_id, "retry", "重试"),
        Message::Response { request_id, reply } => match reply {
            Reply::Accepted => (request_id, "accepted", "排队中"),
            Reply::Repeated => (request_id, "duplicate", "重复请求"),
            Reply::Bought => (request_id, "bought", "抢购成功"),
            Reply::SoldOut => (request_id, "sold out", "已售罄"),
            Reply::Failed => (request_id, "failed", "抢购失败"),
            Reply::Busy => (request_id, "busy", "系统繁忙"),
            Reply::Closed => (request_id, "closed", "订单关闭"),
        },
        Message::Take(request_id) => (request_id, "reserve", "预扣"),
        Message::Get(request_id) => (request_id, "GET stock", "GET stock"),
        Message::Decrement(request_id) => (request_id, "DECR stock", "DECR stock"),
        Message::SomeLeft(request_id) => (request_id, "in stock", "有库存"),
        Message::NoneLeft(request_id) => (request_id, "out of stock", "无库存"),
        Message::Taken(request_id) => (request_id, "reserved", "预扣成功"),
        Message::Marked(request_id) => (request_id, "duplicate", "重复请求"),
        Message::PutBack(request_id) => (request_id, "release", "回补"),
        Message::Publish(request_id) => (request_id, "publish", "投递"),
        Message::Queued(request_id) => (request_id, "queued", "已入队"),
        Message::Rejected(request_id) => (request_id, "rejected", "入队被拒"),
        Message::Order { request_id, .. } => (request_id, "order", "下单"),
        Message::Ack { request_id, .. } => (request_id, "ack", "ack"),
        Message::Decided { request_id, decision, .. } => match decision {
            Decision::Ordered => (request_id, "committed", "下单成功"),
            Decision::Duplicate => (request_id, "duplicate", "订单已存在"),
            Decision::NoStock => (request_id, "no stock", "库存不足"),
            Decision::Expired => (request_id, "expired", "订单过期"),
        },
        Message::Reset { left, .. } => {
            return MessageLabel::new(literal(format!("SET stock {left}")), Text::same("SET stock"));
        }
        Message::Replicate(ref command) => {
            let short = Text::new("replicate", "复制");
            return MessageLabel::new(joined(&short, " ", &label(command, settings).short), short);
        }
        Message::NewMaster => return MessageLabel::of(Text::new("new primary", "新主库")),
        Message::Subscribe => return MessageLabel::of(Text::new("subscribe", "重新订阅")),
    };
    let short = Text::new(en, zh);
    let buyer = request_id.buyer;
    if settings.buyers == 1 {
        return MessageLabel::of(short);
    }
    MessageLabel::new(say!("buyer {buyer}: {en}", "买家 {buyer}：{zh}"), short)
}
