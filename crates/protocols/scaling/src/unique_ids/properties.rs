//! Property monitors. An ID counts as issued when it is sent, whether or not it is received.

use super::client::Client;
use super::generator::Generator;
use super::id::Id;
use super::message::{Message, Timer};
use super::shards::Spread;
use super::snowflake::{IdFields, Millisecond};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use std::collections::BTreeMap;

pub mod property {
    use faultline_protocol::prelude::*;

    pub const UNIQUE: PropertySpec = always("unique", "IDs are unique", "ID 不重复")
        .so_far("No duplicate ID so far", "目前没有重复的 ID")
        .broken("A duplicate ID was issued", "同一个 ID 发了两次")
        .held("No duplicate ID was issued", "没有重复的 ID")
        .source("an ID is a primary key: a second row under it is refused, or overwrites the first");
    pub const GROWING: PropertySpec =
        always("growing", "Each generator's IDs are monotonic", "每个发号器的 ID 单调递增")
            .so_far("IDs are monotonic so far", "目前各发号器的 ID 都在递增")
            .broken("A generator's IDs were not monotonic", "某个发号器的 ID 未递增")
            .held("Each generator's IDs increased", "各发号器的 ID 始终递增")
            .source("RFC 9562, §2.1: keys that are unordered scatter inserts across an index");
    pub const ORDERED: PropertySpec = always("ordered", "IDs are globally monotonic", "全局递增：后发的 ID 更大")
        .so_far("No out-of-order ID so far", "目前没有出现乱序")
        .broken("An ID was out of order", "后发的 ID 反而更小")
        .held("No ID was out of order", "没有出现乱序")
        .source("often assumed; Snowflake promises only that IDs are roughly in the order of time");
    pub const ROUGHLY_ORDERED: PropertySpec =
        always("roughly-ordered", "IDs are time-ordered within the clock skew", "趋势递增：乱序不超过时钟偏差")
            .so_far("Ordered within clock skew so far", "目前乱序不超过时钟偏差")
            .broken("IDs out of order beyond the clock skew", "乱序超过了时钟偏差")
            .held("Ordered within the clock skew", "ID 乱序幅度未超过时钟偏差")
            .source("Snowflake: the timestamp is in the highest bits");
    pub const IN_TIME: PropertySpec = always("in-time", "Every order gets an ID in time", "每笔订单都及时拿到 ID")
        .so_far("No request has failed so far", "目前没有取号失败")
        .broken("ID generation was unavailable", "发号服务不可用")
        .held("No request for an ID failed", "取号均未失败")
        .source("without an ID no row can be written");
    pub const EVEN: PropertySpec =
        always("even", "No shard holds over twice the average number of IDs", "各分片的数据量不超过平均值的两倍")
            .so_far("No data skew so far", "目前没有数据倾斜")
            .broken("The data is skewed across the shards", "分片出现数据倾斜")
            .held("No shard exceeded twice the average", "没有数据倾斜")
            .source("the fullest shard sets the limit; checked once shards average 25 IDs");
    pub const EXACT: PropertySpec =
        always("exact", "The client displays IDs without precision loss", "客户端显示的 ID 不丢失精度")
            .so_far("No precision lost so far", "目前没有 ID 丢失精度")
            .broken("An ID lost precision", "有 ID 丢失精度")
            .held("No ID lost precision", "没有 ID 丢失精度")
            .source("RFC 8259, §6: JSON numbers are exact everywhere only up to 2⁵³ − 1");
    pub const DISCREET: PropertySpec = always("discreet", "IDs do not leak order volume", "ID 不泄露订单量")
        .so_far("No order volume leak so far", "目前订单量没有泄露")
        .broken("Two IDs leaked the order volume", "两个 ID 泄露了订单量")
        .held("Order volume was not leaked", "订单量没有泄露")
        .source("customers see their order numbers, and so does a competitor who orders");
}

pub(crate) static PROPERTIES: &[Property] = &[
    property::UNIQUE.watched(|| watching(BTreeMap::new(), unique)),
    property::GROWING.watched(|| watching(SortedMap::new(), growing)),
    property::ORDERED.watched(|| watching(None, ordered)),
    property::ROUGHLY_ORDERED.watched(|| watching(Default::default(), roughly_ordered)),
    property::IN_TIME.watched(|| watching((), in_time)),
    property::EVEN.watched(|| watching(None, even)),
    property::EXACT.watched(|| watching((), exact)),
    property::DISCREET.watched(|| watching((), discreet)),
];

/// The ID issued in this step, with its request.
fn issued(view: &View) -> Option<(u32, Id)> {
    let Message::Issued { request, id } = view.sent()?.payload.get()? else { return None };
    Some((*request, *id))
}

fn client<'a>(view: &View<'a>) -> Option<&'a Client> {
    view.all::<Client>().find_map(|(_, client)| client)
}

fn unique(seen: &mut BTreeMap<Id, u32>, view: &View) -> MonitorOutput {
    let Some((request, id)) = issued(view) else { return MonitorOutput::Unchanged };
    seen.insert(id, request).map_or(MonitorOutput::Unchanged, |first| {
        let id = id.short();
        MonitorOutput::Broken(say!(
            "orders {first} and {request} both get the ID {id}",
            "订单 {request} 和订单 {first} 拿到了同一个 ID：{id}"
        ))
    })
}

fn growing(last: &mut SortedMap<NodeId, Id>, view: &View) -> MonitorOutput {
    let Some((request, id)) = issued(view) else { return MonitorOutput::Unchanged };
    last.insert(view.step.node, id).filter(|before| *before >= id).map_or(MonitorOutput::Unchanged, |before| {
        let id = id.short();
        let before = before.short();
        MonitorOutput::Broken(say!(
            "order {request} gets {id} from a generator that had already issued {before}",
            "发号器已经发过 {before}，却给订单 {request} 发了 {id}"
        ))
    })
}

fn ordered(last: &mut Option<Id>, view: &View) -> MonitorOutput {
    let Some((request, id)) = issued(view) else { return MonitorOutput::Unchanged };
    last.replace(id).filter(|before| *before > id).map_or(MonitorOutput::Unchanged, |before| {
        let id = id.short();
        let before = before.short();
        MonitorOutput::Broken(say!(
            "order {request} gets {id} after a larger ID, {before}, was issued",
            "订单 {request} 拿到 {id}，而更大的 {before} 此前已经发出"
        ))
    })
}

/// Each generator's latest ID, and the greatest timestamp so far with the clock skew at that time.
type OrderingState = (SortedMap<NodeId, IdFields>, Option<(Millisecond, Span)>);

/// Checks an ID when it is generated, so that a pause before sending is not blamed on the clocks. The skew is the larger
/// of those at the two IDs, since a clock may have been corrected in between.
fn roughly_ordered((known, greatest): &mut OrderingState, view: &View) -> MonitorOutput {
    let node = view.step.node;
    let latest = view.node::<Generator>(node).and_then(|(generator, _)| generator?.latest);
    let Some(parts) = latest.filter(|parts| known.insert(node, *parts) != Some(*parts)) else {
        return MonitorOutput::Unchanged;
    };
    let now = (parts.time, clock_skew(view));
    let before = greatest.unwrap_or(now);
    *greatest = Some(before.max(now));
    let behind = before.0.since(now.0);
    let apart = before.1.max(now.1);
    // ID timestamps have millisecond resolution.
    if behind < apart + Span::millis(1) {
        return MonitorOutput::Unchanged;
    }
    let behind = behind.short();
    let apart = apart.short();
    MonitorOutput::Broken(say!(
        "an ID's timestamp is {behind} older than that of a previously issued ID; the clock skew between generators is {apart}",
        "新 ID 的时间戳比先前发出的 ID 早 {behind}，而发号器之间的时钟偏差为 {apart}"
    ))
}

/// The current skew between the generators' wall clocks.
fn clock_skew(view: &View) -> Span {
    let error = |(node, _)| {
        let changed = view.trace.clocks.iter().rev().find(|(_, other, _)| *other == node);
        changed.map_or(0, |(.., clock)| clock.wall_error_micros(view.step.at))
    };
    let errors = || view.all::<Generator>().map(error);
    Span::micros(errors().max().unwrap_or(0).abs_diff(errors().min().unwrap_or(0)))
}

fn in_time(_: &mut (), view: &View) -> MonitorOutput {
    if let Some(Message::Refused { request, .. }) = view.sent().and_then(|message| message.payload.get()) {
        return MonitorOutput::Broken(say!(
            "the ID request for order {request} is rejected",
            "订单 {request} 取号被拒绝"
        ));
    }
    if let StepKind::Fire(timer) = view.step.kind
        && let Some(Timer::Timeout(request)) = view.trace.local(timer).payload.get()
    {
        return MonitorOutput::Broken(say!("the ID request for order {request} times out", "订单 {request} 取号超时"));
    }
    MonitorOutput::Unchanged
}

fn even(spread: &mut Option<Spread>, view: &View) -> MonitorOutput {
    if spread.is_none() {
        *spread = client(view).map(|client| Spread::new(client.settings.shards));
    }
    let (Some(spread), Some((_, id))) = (spread, issued(view)) else { return MonitorOutput::Unchanged };
    spread.add(id);
    if !spread.is_skewed() {
        return MonitorOutput::Unchanged;
    }
    let most = spread.most;
    let total = spread.total;
    let shards = spread.counts.len();
    MonitorOutput::Broken(say!(
        "{most} of {total} IDs map to the same shard (out of {shards})",
        "{total} 个 ID 中有 {most} 个落在同一个分片上（共 {shards} 个分片）"
    ))
}

fn exact(_: &mut (), view: &View) -> MonitorOutput {
    match client(view).and_then(|client| client.latest.map(|id| (id, client.reads(id)))) {
        Some((id, shown)) if id != shown => {
            MonitorOutput::Broken(say!("the ID {id} is shown as {shown}", "ID {id} 被显示成了 {shown}"))
        }
        _ => MonitorOutput::Unchanged,
    }
}

/// The difference between the competitor's two IDs and the true order count, once all orders have IDs.
pub(crate) fn competitors_guess(client: &Client) -> Option<(u128, u32)> {
    let first = client.first?.value();
    let last = client.latest?.value();
    let is_over = client.settings.has_competitor && client.received == client.settings.requests;
    (is_over && client.received > 1).then(|| (last.abs_diff(first), client.received - 1))
}

fn discreet(_: &mut (), view: &View) -> MonitorOutput {
    match client(view).and_then(competitors_guess) {
        Some((difference, orders)) if difference == orders.into() => MonitorOutput::Broken(say!(
            "the competitor's two IDs differ by {orders}, exactly the number of orders placed after the first",
            "竞争对手的两个 ID 相差 {orders}，正是第一笔之后的订单数"
        )),
        _ => MonitorOutput::Unchanged,
    }
}
