//! Consistency properties. Prices are ordered by their position in the primary's log, not by the version that they
//! carry.

use super::message::Message;
use super::observer::{Served, StaleEntry, Times, now, position, price, stale_entries};
use super::reader::{Reader, Request};
use faultline_protocol::prelude::*;

pub mod property {
    use faultline_protocol::prelude::*;

    pub const AGREES: PropertySpec =
        eventually("cache-agrees", "The cache converges before the TTL expires", "不依赖过期，缓存也能最终一致")
            .so_far("Cache and database differ", "缓存与数据库不一致")
            .broken("A stale price stayed in the cache", "缓存里留下了旧值")
            .held("No stale price stays in the cache", "缓存里没有留下旧值")
            .source("Nishtala 2013, §3.2.1: a stale set leaves a value that is not the latest");
    pub const BOUNDED: PropertySpec = always(
        "age-bounded",
        "Bounded staleness: at most the TTL plus load time and replica lag",
        "旧值的保留时间不超过过期时间、回源耗时与主从延迟之和",
    )
    .so_far("No stale price past the TTL so far", "目前没有读到超期的旧值")
    .broken("A stale price was served for too long", "旧值保留的时间过长")
    .held("No stale price outlived the TTL", "超过 TTL 后没有再读到旧值")
    .source("an entry expires one TTL after its fill");
    pub const OWN_WRITE: PropertySpec =
        always("reads-own-write", "Read your writes", "读己之写：保存后能读到自己的修改")
            .so_far("No stale read after a save so far", "目前保存后没有读到旧值")
            .broken("A read after a save was stale", "保存后刷新，读到了旧值")
            .held("No stale read after a save", "保存后没有读到旧值")
            .source("Nishtala 2013, §4.1: a writer invalidates its own cluster for read-after-write semantics");
    pub const MONOTONIC: PropertySpec = always("never-back", "Monotonic reads", "单调读：读到新值后不会再读到旧值")
        .so_far("Reads are monotonic so far", "目前满足单调读")
        .broken("A read went back in time", "读到新值后又读到旧值")
        .held("Reads were monotonic", "始终满足单调读")
        .source("monotonic reads: a later read never returns an earlier value");
    pub const COMMITTED: PropertySpec = always("only-committed", "No dirty reads", "没有脏读：只返回已提交的价格")
        .so_far("No uncommitted price served so far", "目前没有读到未提交的价格")
        .broken("An uncommitted price was served", "读到了未提交的价格")
        .held("No uncommitted price was served", "没有读到未提交的价格")
        .source("a cache should hold only values that the database has committed");
}

pub(crate) static PROPERTIES: &[Property] = &[
    property::AGREES.watched(|| watching(Agreement::default(), agrees)),
    property::BOUNDED.watched(|| watching(Times::new(), bounded)),
    property::OWN_WRITE.watched(|| watching((), own_write)),
    property::MONOTONIC.watched(|| watching((), monotonic)),
    property::COMMITTED.watched(|| watching((), committed)),
];

#[derive(Clone, Default, Serialize)]
struct Agreement {
    /// As of the previous step.
    stale: Option<StaleEntry>,
    /// A stale price that only expiry removed. That is not convergence, unless the write's delete or set was still
    /// pending.
    expired: Option<u32>,
    outstanding: Outstanding<(u32, Option<u32>)>,
}

fn agrees(Agreement { stale, expired, outstanding }: &mut Agreement, view: &View) -> MonitorOutput {
    if let Some(StaleEntry { node, price, expires: Some(end) }) = *stale
        && end <= now(view, node).as_micros()
    {
        *expired = Some(price);
    }
    if let Some(Message::Delete { .. } | Message::Set { .. }) = view.delivered().and_then(|it| it.payload.get()) {
        *expired = None;
    }
    *stale = stale_entries(view).first().copied();
    let first = stale.map(|copy| (copy.price, Some(price(view)))).or(expired.map(|price| (price, None)));
    outstanding.evaluate(first, |(cached, current)| match current {
        Some(current) => {
            say!("{cached} is cached, but the database has {current}", "缓存里是 {cached}，数据库里是 {current}")
        }
        None => say!("the stale price {cached} stays cached until its TTL expires", "旧值 {cached} 一直留到过期"),
    })
}

fn bounded(times: &mut Times, view: &View) -> MonitorOutput {
    let served = times.observe(view);
    let Some(Reader { settings, .. }) = reader(view) else { return MonitorOutput::Unchanged };
    let lag = settings.replica().map_or(0, |_| settings.lag.as_micros());
    let bound = Span::micros(Span::seconds(settings.ttl_seconds()).as_micros() + lag + times.slowest.as_micros());
    let aged = |Served { price, replaced, .. }| Some((price, view.step.at.since(replaced?)));
    match served.into_iter().filter_map(aged).find(|(_, age)| *age > bound) {
        Some((price, age)) => {
            let age = age.short();
            MonitorOutput::Broken(say!(
                "the stale price {price} is served {age} after it was overwritten",
                "价格修改 {age} 之后，仍然读到 {price}"
            ))
        }
        None => MonitorOutput::Unchanged,
    }
}

fn reader<'a>(view: &View<'a>) -> Option<&'a Reader> {
    view.node::<Reader>(view.step.node)?.0
}

/// The responses so far of the reader that runs this step.
fn responses<'a>(view: &View<'a>) -> &'a [(Request, u32)] {
    reader(view).map_or(&[], |reader| &reader.answered)
}

pub(super) fn is_older(view: &View, price: u32, than: u32) -> bool {
    position(view, price).zip(position(view, than)).is_some_and(|(one, other)| one < other)
}

fn own_write(_: &mut (), view: &View) -> MonitorOutput {
    let mut reloads = responses(view).iter().filter_map(|(request, price)| Some((request.saved?, *price)));
    reloads.find(|(saved, price)| is_older(view, *price, *saved)).map_or(MonitorOutput::Unchanged, |(saved, price)| {
        MonitorOutput::Broken(say!(
            "the user saves {saved} and then reads {price}",
            "已经保存了 {saved}，刷新却读到 {price}"
        ))
    })
}

fn monotonic(_: &mut (), view: &View) -> MonitorOutput {
    let responses = responses(view);

    // The newest position among the first n responses. A sandbox has too many responses to compare every pair.
    let mut newest = vec![None];
    let suspects = responses.iter().filter(|(request, price)| {
        let position = position(view, *price);
        newest.push(position.max(newest[newest.len() - 1]));
        position < newest[request.answers_before as usize]
    });

    let mut pairs = suspects.flat_map(|(request, price)| {
        responses.iter().take(request.answers_before as usize).map(move |(_, before)| (*before, *price))
    });
    pairs.find(|(before, price)| is_older(view, *price, *before)).map_or(MonitorOutput::Unchanged, |(before, price)| {
        MonitorOutput::Broken(say!(
            "a read returns the older price {price} after an earlier read returned {before}",
            "读到 {before} 之后，又读到更旧的 {price}"
        ))
    })
}

fn committed(_: &mut (), view: &View) -> MonitorOutput {
    responses(view).iter().find(|(_, price)| position(view, *price).is_none()).map_or(
        MonitorOutput::Unchanged,
        |(_, price)| {
            MonitorOutput::Broken(say!(
                "a read returns {price}, which the database has not committed",
                "读到了数据库未提交的值 {price}"
            ))
        },
    )
}
