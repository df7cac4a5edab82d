//! What is judged. An id counts as given when it leaves its generator, whether anybody receives it or not.

use super::client::Client;
use super::generator::Generator;
use super::id::Id;
use super::message::{Message, Timer};
use super::shards::Spread;
use super::snowflake::{Millisecond, Parts};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use std::collections::BTreeMap;

pub mod claim {
    use faultline_protocol::prelude::*;

    pub const UNIQUE: Claim = always("unique", "No id is given twice", "ID 不重复")
        .so_far("No id was given twice so far", "目前没有重复的 ID")
        .broken("An id was given twice", "同一个 ID 发了两次")
        .held("No id was given twice", "没有重复的 ID")
        .source("an id is a primary key: a second row under it is refused, or overwrites the first");
    pub const GROWING: Claim = always("growing", "Each generator's ids grow", "每个发号器的 ID 递增")
        .so_far("No generator has gone back so far", "目前各发号器的 ID 都在递增")
        .broken("A generator's ids did not grow", "有发号器的 ID 没有递增")
        .held("No generator's ids went back", "各发号器的 ID 始终递增")
        .source("RFC 9562, §2.1: keys that do not grow are inserted all over an index");
    pub const ORDERED: Claim = always("ordered", "A later id is greater, whoever gives it", "全局递增：后发的 ID 更大")
        .so_far("No later id was smaller so far", "目前没有出现乱序")
        .broken("A later id was smaller", "后发的 ID 反而更小")
        .held("No later id was smaller", "没有出现乱序")
        .source("often assumed; Snowflake promises only that ids are roughly in the order of time");
    pub const ROUGHLY_ORDERED: Claim =
        always("roughly-ordered", "Ids grow with time, up to the clocks' difference", "趋势递增：乱序不超过时钟之差")
            .so_far("In order so far, as far as clocks agree", "目前乱序不超过时钟之差")
            .broken("More disorder than between the clocks", "乱序超过了时钟之差")
            .held("In order, as far as the clocks agree", "乱序没有超过时钟之差")
            .source("Snowflake: the time stands in the highest bits");
    pub const IN_TIME: Claim = always("in-time", "Every order gets an id in time", "每笔订单都及时拿到 ID")
        .so_far("No request has failed so far", "目前没有取号失败")
        .broken("An order got no id", "有订单没拿到 ID")
        .held("No request for an id failed", "没有取号失败")
        .source("without an id no row can be written");
    pub const EVEN: Claim = always("even", "No shard gets over twice its share", "各分片的数据量不超过平均值的两倍")
        .so_far("No shard is too full so far", "目前没有数据倾斜")
        .broken("One shard got over twice its share", "有分片的数据量超过平均值的两倍")
        .held("No shard got over twice its share", "没有数据倾斜")
        .source("the fullest shard sets the limit; judged from a mean of 25 ids a shard on");
    pub const EXACT: Claim = always("exact", "The client shows the id that was sent", "客户端显示的就是发出的 ID")
        .so_far("No id was changed so far", "目前没有 ID 丢失精度")
        .broken("The client shows another id", "客户端显示的 ID 变了")
        .held("No id was changed", "没有 ID 丢失精度")
        .source("RFC 8259, §6: JSON numbers are exact everywhere only up to 2⁵³ − 1");
    pub const DISCREET: Claim = always("discreet", "Two ids do not reveal the sales", "从两个 ID 算不出订单量")
        .so_far("The sales are still secret", "目前订单量没有泄露")
        .broken("Two ids revealed the sales", "两个 ID 泄露了订单量")
        .held("The ids' difference was not the sales", "ID 之差不等于订单量")
        .source("customers see their order numbers, and so does a competitor who orders");
}

pub static PROPERTIES: &[Property] = &[
    claim::UNIQUE.watched(|| watching(BTreeMap::new(), unique)),
    claim::GROWING.watched(|| watching(SortedMap::new(), growing)),
    claim::ORDERED.watched(|| watching(None, ordered)),
    claim::ROUGHLY_ORDERED.watched(|| watching(Default::default(), roughly_ordered)),
    claim::IN_TIME.watched(|| watching((), in_time)),
    claim::EVEN.watched(|| watching(None, even)),
    claim::EXACT.watched(|| watching((), exact)),
    claim::DISCREET.watched(|| watching((), discreet)),
];

/// The id that leaves in this step, with its request.
fn given(view: &View) -> Option<(u32, Id)> {
    let Message::Issued { request, id } = view.sent()?.payload.get()? else { return None };
    Some((*request, *id))
}

fn client<'a>(view: &View<'a>) -> Option<&'a Client> {
    view.all::<Client>().find_map(|(_, client)| client)
}

fn unique(seen: &mut BTreeMap<Id, u32>, view: &View) -> Judgement {
    let Some((request, id)) = given(view) else { return Judgement::Unchanged };
    seen.insert(id, request).map_or(Judgement::Unchanged, |first| {
        let id = id.short();
        Judgement::Broken(say!(
            "order {request} gets the same ID as order {first}: {id}",
            "订单 {request} 和订单 {first} 拿到了同一个 ID：{id}"
        ))
    })
}

fn growing(last: &mut SortedMap<NodeId, Id>, view: &View) -> Judgement {
    let Some((request, id)) = given(view) else { return Judgement::Unchanged };
    last.insert(view.step.node, id).filter(|before| *before >= id).map_or(Judgement::Unchanged, |before| {
        let (id, before) = (id.short(), before.short());
        Judgement::Broken(say!(
            "order {request} gets {id} from a generator that had given {before}",
            "发号器已经发过 {before}，却给订单 {request} 发了 {id}"
        ))
    })
}

fn ordered(last: &mut Option<Id>, view: &View) -> Judgement {
    let Some((request, id)) = given(view) else { return Judgement::Unchanged };
    last.replace(id).filter(|before| *before > id).map_or(Judgement::Unchanged, |before| {
        let (id, before) = (id.short(), before.short());
        Judgement::Broken(say!(
            "order {request} gets {id} after the greater {before} was given",
            "更大的 {before} 已经发出，订单 {request} 才拿到 {id}"
        ))
    })
}

/// Each generator's latest id, and the greatest millisecond with how far the clocks were apart when it was used.
type Made = (SortedMap<NodeId, Parts>, Option<(Millisecond, Span)>);

/// Judges an id when it is made: a pause before it leaves is no fault of the clocks. Their difference counts as it was
/// at either of the two ids, since a clock may have been corrected in between.
fn roughly_ordered((known, greatest): &mut Made, view: &View) -> Judgement {
    let node = view.step.node;
    let latest = view.node::<Generator>(node).and_then(|(generator, _)| generator?.latest);
    let Some(parts) = latest.filter(|parts| known.insert(node, *parts) != Some(*parts)) else {
        return Judgement::Unchanged;
    };
    let now = (parts.time, clocks_apart(view));
    let before = greatest.unwrap_or(now);
    *greatest = Some(before.max(now));
    let (behind, apart) = (before.0.since(now.0), before.1.max(now.1));
    // An id knows whole milliseconds only.
    if behind < apart + Span::millis(1) {
        return Judgement::Unchanged;
    }
    let (behind, apart) = (behind.short(), apart.short());
    Judgement::Broken(say!(
        "an id is {behind} behind an earlier one, and the generators' clocks differ by {apart}",
        "ID 的时间戳比之前发出的小 {behind}，而各发号器的时钟之差是 {apart}"
    ))
}

/// How far the generators' wall clocks are from each other now.
fn clocks_apart(view: &View) -> Span {
    let error = |(node, _)| {
        let changed = view.trace.clocks.iter().rev().find(|(_, other, _)| *other == node);
        changed.map_or(0, |(.., clock)| clock.wall_error_micros(view.step.at))
    };
    let errors = || view.all::<Generator>().map(error);
    Span::micros(errors().max().unwrap_or(0).abs_diff(errors().min().unwrap_or(0)))
}

fn in_time(_: &mut (), view: &View) -> Judgement {
    if let Some(Message::Refused { request, .. }) = view.sent().and_then(|message| message.payload.get()) {
        return Judgement::Broken(say!("order {request} is refused an id", "订单 {request} 取号被拒绝"));
    }
    if let StepKind::Fire(timer) = view.step.kind
        && let Some(Timer::Timeout(request)) = view.trace.local(timer).payload.get()
    {
        return Judgement::Broken(say!("order {request} has waited in vain for its id", "订单 {request} 取号超时"));
    }
    Judgement::Unchanged
}

fn even(spread: &mut Option<Spread>, view: &View) -> Judgement {
    if spread.is_none() {
        *spread = client(view).map(|client| Spread::new(client.settings.shards));
    }
    let (Some(spread), Some((_, id))) = (spread, given(view)) else { return Judgement::Unchanged };
    spread.add(id);
    if !spread.is_skewed() {
        return Judgement::Unchanged;
    }
    let (most, total, shards) = (spread.most, spread.total, spread.counts.len());
    Judgement::Broken(say!(
        "{most} of {total} ids belong to one of {shards} shards",
        "{total} 个 ID 中，有 {most} 个落在 {shards} 个分片中的同一个上"
    ))
}

fn exact(_: &mut (), view: &View) -> Judgement {
    match client(view).and_then(|client| client.latest.map(|id| (id, client.reads(id)))) {
        Some((id, shown)) if id != shown => {
            Judgement::Broken(say!("the id {id} is shown as {shown}", "ID {id} 被显示成了 {shown}"))
        }
        _ => Judgement::Unchanged,
    }
}

/// What the competitor's two ids differ by, and how many orders came after the first, once the last has its id.
pub fn competitors_guess(client: &Client) -> Option<(u128, u32)> {
    let (first, last) = (client.first?.value(), client.latest?.value());
    let is_over = client.settings.has_competitor && client.received == client.settings.requests;
    (is_over && client.received > 1).then(|| (last.abs_diff(first), client.received - 1))
}

fn discreet(_: &mut (), view: &View) -> Judgement {
    match client(view).and_then(competitors_guess) {
        Some((difference, orders)) if difference == orders.into() => Judgement::Broken(say!(
            "the competitor's ids differ by {orders}, the number of orders since the first",
            "对手的两个 ID 相差 {orders}，正是这期间的订单数"
        )),
        _ => Judgement::Unchanged,
    }
}
