//! Properties. Stock and orders are read from the database's durable state; timeouts are as the buyers see them.

use super::database::OrderDatabase;
use super::message::{Message, Reply, RequestId, Timer};
use super::redis::Redis;
use super::tables::{Tables, Transaction};
use faultline_protocol::prelude::*;
use std::collections::BTreeSet;

pub mod property {

    use faultline_protocol::prelude::*;

    pub const NOT_OVERSOLD: PropertySpec = always("not-oversold", "Sales never exceed the stock", "销量不超过库存")
        .so_far("Nothing oversold so far", "目前没有超卖")
        .broken("The stock was oversold", "库存超卖")
        .held("Nothing was oversold", "没有超卖")
        .source("every order must be fulfilled");
    pub const ONE_EACH: PropertySpec = always("one-each", "At most one order per buyer", "一人最多一单")
        .so_far("No duplicate orders so far", "目前没有重复下单")
        .broken("A buyer got a duplicate order", "同一买家重复下单")
        .held("No duplicate orders", "没有重复下单")
        .source("the purchase limit; retries and redeliveries must be idempotent");
    pub const BOUGHT_IS_TRUE: PropertySpec =
        always("bought-means-order", "A confirmed purchase is never rejected", "抢购成功后不会再被拒单")
            .so_far("No false confirmation so far", "目前没有误报成功")
            .broken("A confirmed purchase was rejected", "已确认的抢购被拒单")
            .held("No purchase was falsely confirmed", "没有误报抢购成功")
            .source("RFC 9110, §15.3.3: an accepted request may still be rejected when it is processed");
    pub const IN_TIME: PropertySpec = always("in-time", "No request times out", "请求不会超时")
        .so_far("No timeout so far", "目前没有请求超时")
        .broken("Requests timed out", "有请求超时")
        .held("No request timed out", "没有请求超时")
        .source("Little 1961: queueing delay is the backlog divided by the throughput");
    pub const NOT_OVERRUN: PropertySpec =
        always("not-overrun", "Database concurrency never exceeds the worker count", "数据库的并发请求不超过线程数")
            .so_far("No database backlog so far", "目前数据库没有请求堆积")
            .broken("Requests queued at the database", "请求堆积在数据库")
            .held("No requests queued at the database", "数据库没有请求堆积")
            .source("the purpose of load levelling");
    pub const NOT_LOST: PropertySpec = always("not-lost", "No queued order is lost", "已入队的订单不会丢失")
        .so_far("No queued order lost so far", "目前没有丢单")
        .broken("A queued order was lost", "已入队的订单丢失")
        .held("No queued order was lost", "已入队的订单均未丢失")
        .source("an ack lets the broker delete the message");
    pub const ANSWERED: PropertySpec =
        eventually("answered", "Every queued order gets a result", "已入队的订单都有结果")
            .so_far("A queued order is pending", "还有订单没有结果")
            .broken("A queued order never got a result", "有订单始终没有结果")
            .held("Every queued order got a result", "已入队的订单都有结果")
            .source("“accepted” promises a result");
    pub const COUNTS_AGREE: PropertySpec =
        eventually("counts-agree", "Redis and the database are eventually consistent", "Redis 和数据库的库存最终一致")
            .so_far("Redis and the database are out of sync", "Redis 与数据库暂不一致")
            .broken("Redis and the database diverged", "Redis 与数据库持续不一致")
            .held("Redis and the database agree", "Redis 与数据库一致")
            .source("too low a count in Redis undersells; too high a count admits orders that will fail");
    pub const PUT_BACK_ONCE: PropertySpec = always(
        "put-back-once",
        "A reservation is released at most once",
        "每次预扣最多回补一次",
    )
    .so_far("No double release so far", "目前没有重复回补")
    .broken("A reservation was released twice", "库存被重复回补")
    .held("No reservation was released twice", "没有重复回补")
    .source(
        "Redis documentation, Scripting with Lua: a script is atomic, so the counter and the marker change together",
    );
    pub const PAID_STAYS: PropertySpec = always("paid-stays", "A paid order is never closed", "已支付的订单不会被关闭")
        .so_far("No paid order closed so far", "目前没有误关订单")
        .broken("A paid order was closed", "已支付的订单被关闭")
        .held("No paid order was closed", "没有误关订单")
        .source("its unit would be sold twice");
    pub const LAST_UNITS_FOUND: PropertySpec =
        always("last-pieces-found", "No order is rejected while any bucket has stock", "只要还有分桶有库存，就不拒单")
            .so_far("No false “sold out” so far", "目前没有误报售罄")
            .broken("An order was rejected while in stock", "仍有库存时订单被拒绝")
            .held("No false “sold out”", "没有误报售罄")
            .source("the buckets together are one stock");
}

pub(crate) static PROPERTIES: &[Property] = &[
    property::NOT_OVERSOLD.watched(|| watching((), not_oversold)),
    property::ONE_EACH.watched(|| watching(0, one_each)),
    property::BOUGHT_IS_TRUE.watched(|| watching(Default::default(), bought_is_true)),
    property::IN_TIME.watched(|| watching((), in_time)),
    property::NOT_OVERRUN.watched(|| watching((), not_overrun)),
    property::NOT_LOST.watched(|| watching(BTreeSet::new(), not_lost)),
    property::ANSWERED.watched(|| watching(PendingOrders::default(), answered)),
    property::COUNTS_AGREE.watched(|| watching(Outstanding::default(), counts_agree)),
    property::PUT_BACK_ONCE.watched(|| watching((), put_back_once)),
    property::PAID_STAYS.watched(|| watching((), paid_stays)),
    property::LAST_UNITS_FOUND.watched(|| watching((), last_units_found)),
];

/// The database, or `None` while it is down, and its durable state.
fn database<'a>(view: &View<'a>) -> Option<(Option<&'a OrderDatabase>, &'a Tables)> {
    view.node::<OrderDatabase>(view.nodes().last()?)
}

/// The database's durable state, if this step may have changed it.
fn committed<'a>(view: &View<'a>) -> Option<&'a Tables> {
    let may_have = matches!(view.step.kind, StepKind::Durable(_) | StepKind::Inject(_));
    may_have.then(|| view.node::<OrderDatabase>(view.step.node)).flatten().map(|(_, disk)| disk)
}

/// The most recently promoted primary that is up.
fn primary<'a>(view: &View<'a>) -> Option<&'a Redis> {
    view.all::<Redis>().filter_map(|(_, redis)| redis).filter(|redis| redis.is_master).last()
}

fn sent<'a>(view: &View<'a>) -> Option<&'a Message> {
    view.sent()?.payload.get()
}

fn broken_by(why: Option<Text>) -> MonitorOutput {
    why.map_or(MonitorOutput::Unchanged, MonitorOutput::Broken)
}

fn not_oversold(_: &mut (), view: &View) -> MonitorOutput {
    let below_zero = committed(view).and_then(|disk| disk.rows.iter().find(|left| **left < 0));
    broken_by(below_zero.map(|_| Text::new("the stock in the database is negative", "数据库里的库存被扣成了负数")))
}

fn one_each(orders_seen: &mut u32, view: &View) -> MonitorOutput {
    let Some(disk) = committed(view).filter(|disk| disk.orders.len() as u32 > *orders_seen) else {
        return MonitorOutput::Unchanged;
    };
    *orders_seen = disk.orders.len() as u32;
    let buyers = || disk.orders.keys().map(|(buyer, _)| buyer);
    let twice = buyers().zip(buyers().skip(1)).find(|(one, next)| one == next);
    broken_by(twice.map(|(buyer, _)| say!("buyer {buyer} has two orders", "买家 {buyer} 有两笔订单")))
}

/// Tracks the requests that were confirmed without an order, and those that the queue has dropped.
fn bought_is_true((confirmed, dropped): &mut (BTreeSet<RequestId>, BTreeSet<RequestId>), view: &View) -> MonitorOutput {
    match sent(view) {
        Some(Message::Response { request_id, reply: Reply::Bought }) => _ = confirmed.insert(*request_id),
        Some(Message::Rejected(request_id)) => _ = dropped.insert(*request_id),
        _ if committed(view).is_some() => {}
        _ => return MonitorOutput::Unchanged,
    }
    let Some((_, disk)) = database(view) else { return MonitorOutput::Unchanged };
    confirmed.retain(|request_id| !disk.has_order(request_id.buyer));
    let falsely_confirmed =
        confirmed.iter().find(|request_id| disk.has_refused(request_id.buyer) || dropped.contains(request_id));
    broken_by(falsely_confirmed.map(|RequestId { buyer, .. }| {
        say!(
            "buyer {buyer} gets a confirmation, but the order is rejected",
            "买家 {buyer} 看到“抢购成功”，订单却被拒绝"
        )
    }))
}

fn in_time(_: &mut (), view: &View) -> MonitorOutput {
    let StepKind::Fire(timer) = view.step.kind else { return MonitorOutput::Unchanged };
    match view.trace.local(timer).payload.get() {
        Some(Timer::Retry(buyer) | Timer::GiveUp(buyer)) => MonitorOutput::Broken(say!(
            "buyer {buyer} gets no result within the timeout",
            "买家 {buyer} 在超时前没有收到结果"
        )),
        _ => MonitorOutput::Unchanged,
    }
}

fn not_overrun(_: &mut (), view: &View) -> MonitorOutput {
    let running = view.node::<OrderDatabase>(view.step.node).and_then(|(database, _)| database);
    broken_by(running.and_then(|database| database.pool.waiting.front()).map(|job| {
        let buyer = job.request_id.buyer;
        say!("buyer {buyer}'s order arrives while all workers are busy", "买家 {buyer} 的请求到达时，已没有空闲线程")
    }))
}

/// Tracks the buyers whose orders were acknowledged before their result was durable.
fn not_lost(acked: &mut BTreeSet<u32>, view: &View) -> MonitorOutput {
    if let Some(Message::Ack { request_id, .. }) = view.delivered().and_then(|message| message.payload.get()) {
        acked.insert(request_id.buyer);
    }
    if acked.is_empty() {
        return MonitorOutput::Unchanged;
    }
    let Some((running, disk)) = database(view) else { return MonitorOutput::Unchanged };
    acked.retain(|buyer| !disk.has_decided(*buyer));
    let is_in_memory = |buyer: u32| {
        running.is_some_and(|it| it.tables.has_decided(buyer) || it.jobs().any(|job| job.request_id.buyer == buyer))
    };
    broken_by(acked.iter().find(|buyer| !is_in_memory(**buyer)).map(|buyer| {
        say!(
            "buyer {buyer}'s order is neither in the queue nor in the database",
            "买家 {buyer} 的订单既不在队列里，也不在数据库里"
        )
    }))
}

/// The requests that the broker has confirmed and that have no result yet. A result may overtake the confirmation.
#[derive(Clone, Default, Serialize)]
struct PendingOrders {
    open: BTreeSet<RequestId>,
    dropped: BTreeSet<RequestId>,
    /// A decision covers all of its buyer's requests.
    decided: BTreeSet<u32>,
    outstanding: Outstanding<u32>,
}

fn answered(PendingOrders { open, dropped, decided, outstanding }: &mut PendingOrders, view: &View) -> MonitorOutput {
    match sent(view) {
        Some(Message::Queued(request_id)) if !dropped.contains(request_id) && !decided.contains(&request_id.buyer) => {
            open.insert(*request_id);
        }
        Some(Message::Rejected(request_id)) => {
            open.remove(request_id);
            dropped.insert(*request_id);
        }
        Some(Message::Decided { request_id, .. }) if decided.insert(request_id.buyer) => {
            open.retain(|other| other.buyer != request_id.buyer);
        }
        _ => {}
    }
    outstanding.evaluate(open.first().map(|request_id| request_id.buyer), |buyer| {
        say!("buyer {buyer}'s order was queued but has no result", "买家 {buyer} 的订单已入队，却没有结果")
    })
}

/// The verdict doesn't change while no primary is up.
fn counts_agree(outstanding: &mut Outstanding<(i64, i64)>, view: &View) -> MonitorOutput {
    let stocked = database(view).filter(|(_, disk)| !disk.rows.is_empty());
    let Some((redis, (_, disk))) = primary(view).zip(stocked) else { return MonitorOutput::Unchanged };
    let differing = Some((redis.left, disk.left())).filter(|(cached, left)| cached != left);
    outstanding.evaluate(differing, |(cached, left)| {
        say!(
            "the stock is {cached} in Redis but {left} in the database",
            "Redis 里剩 {cached} 件，数据库里剩 {left} 件"
        )
    })
}

fn put_back_once(_: &mut (), view: &View) -> MonitorOutput {
    let Some((Some(redis), _)) = view.node::<Redis>(view.step.node) else { return MonitorOutput::Unchanged };
    let left = redis.left;
    let reserved = redis.marks.len() as i64;
    let stock = redis.settings.stock;
    broken_by((left + reserved > stock.into()).then(|| {
        say!(
            "Redis shows {left} available and {reserved} reserved, but the total stock is {stock}",
            "总共 {stock} 件，Redis 里却剩 {left} 件，另有 {reserved} 件已预扣"
        )
    }))
}

fn paid_stays(_: &mut (), view: &View) -> MonitorOutput {
    let closed = committed(view).and_then(|disk| disk.orders.values().find(|order| order.is_paid && order.is_closed));
    broken_by(closed.map(|order| {
        let buyer = order.request_id.buyer;
        say!("buyer {buyer} has paid, but the order is closed", "买家 {buyer} 已经付款，订单却被关闭")
    }))
}

fn last_units_found(_: &mut (), view: &View) -> MonitorOutput {
    let Some(Transaction::Refusal(buyer)) = view.wrote().and_then(|record| record.get()) else {
        return MonitorOutput::Unchanged;
    };
    let left = database(view).and_then(|(running, _)| running).map(|database| database.tables.left());
    broken_by(left.filter(|left| *left > 0).map(|left| {
        say!(
            "buyer {buyer} is rejected even though there is still stock in other buckets ({left} left)",
            "其他分桶还有 {left} 件库存，买家 {buyer} 的订单却被拒绝"
        )
    }))
}
