//! What is judged. A price is as old as its place in the database's log says, whatever version it carries.

use super::message::Message;
use super::observer::{Served, Times, WrongCopy, now, position, price, wrong_copies};
use super::reader::{Reader, Request};
use faultline_protocol::prelude::*;

pub mod claim {
    use faultline_protocol::prelude::*;

    pub const AGREES: Claim =
        eventually("cache-agrees", "The cache is put right without waiting for the ttl", "不靠过期，缓存也能回到一致")
            .so_far("Cache and database differ", "缓存与数据库不一致")
            .broken("A stale price stayed in the cache", "缓存里留下了旧值")
            .held("No stale price stays in the cache", "缓存里没有留下旧值")
            .source("Nishtala 2013, §3.2.1: a stale set leaves a value that is not the latest");
    pub const BOUNDED: Claim = always(
        "age-bounded",
        "No answer is older than the ttl, with load time and lag",
        "旧价格最多留到过期，外加回源和主从延迟",
    )
    .so_far("No answer has outlived the ttl so far", "目前旧价格没有超期")
    .broken("An old price outlived the ttl", "旧价格超过了过期时间")
    .held("No answer outlived the ttl", "没有读到超期的旧价格")
    .source("an entry expires one ttl after its fill");
    pub const OWN_WRITE: Claim =
        always("reads-own-write", "Who has saved a price reads it", "保存之后读得到自己的修改")
            .so_far("No editor has seen an old price so far", "目前刷新没有看到旧价格")
            .broken("Saved, reloaded, and the old price shows", "保存后刷新，还是旧价格")
            .held("No editor saw an old price", "刷新没有看到旧价格")
            .source("Nishtala 2013, §4.1: a writer invalidates in its own cluster, to read after its write");
    pub const MONOTONIC: Claim =
        always("never-back", "No reader sees an older price after a newer", "读到新价格后不会再读到旧的")
            .so_far("No price has gone back so far", "目前价格没有倒退")
            .broken("A reader saw the price go back", "读到的价格倒退了")
            .held("No reader saw the price go back", "读到的价格没有倒退")
            .source("monotonic reads: what a user has seen is not taken back");
    pub const COMMITTED: Claim = always("only-committed", "Only committed prices are served", "只返回已提交的价格")
        .so_far("No uncommitted price served so far", "目前没有读到未提交的价格")
        .broken("An uncommitted price was served", "读到了未提交的价格")
        .held("No uncommitted price was served", "没有读到未提交的价格")
        .source("a cache holds copies of what the database has had");
}

pub static PROPERTIES: &[Property] = &[
    claim::AGREES.watched(|| watching(Agreement::default(), agrees)),
    claim::BOUNDED.watched(|| watching(Times::new(), bounded)),
    claim::OWN_WRITE.watched(|| watching((), own_write)),
    claim::MONOTONIC.watched(|| watching((), monotonic)),
    claim::COMMITTED.watched(|| watching((), committed)),
];

#[derive(Clone, Default, Serialize)]
struct Agreement {
    /// As of the step before.
    wrong: Option<WrongCopy>,
    /// A wrong price that only its ttl has removed. That is no cure, unless the write's own step was still to come.
    expired: Option<u32>,
    outstanding: Outstanding<(u32, Option<u32>)>,
}

fn agrees(Agreement { wrong, expired, outstanding }: &mut Agreement, view: &View) -> Judgement {
    if let Some(WrongCopy { node, price, expires: Some(end) }) = *wrong
        && end <= now(view, node).as_micros()
    {
        *expired = Some(price);
    }
    if let Some(Message::Delete { .. } | Message::Set { .. }) = view.delivered().and_then(|it| it.payload.get()) {
        *expired = None;
    }
    *wrong = wrong_copies(view).first().copied();
    let first = wrong.map(|copy| (copy.price, Some(price(view)))).or(expired.map(|price| (price, None)));
    outstanding.judge(first, |(cached, current)| match current {
        Some(current) => {
            say!("{cached} is cached, and the database has {current}", "缓存里是 {cached}，数据库里是 {current}")
        }
        None => say!("the stale price {cached} stays cached until its TTL expires", "旧值 {cached} 一直留到过期"),
    })
}

fn bounded(times: &mut Times, view: &View) -> Judgement {
    let served = times.observe(view);
    let Some(Reader { settings, .. }) = reader(view) else { return Judgement::Unchanged };
    let lag = settings.replica().map_or(0, |_| settings.lag.as_micros());
    let bound = Span::micros(Span::seconds(settings.ttl_seconds()).as_micros() + lag + times.slowest.as_micros());
    let aged = |Served { price, replaced, .. }| Some((price, view.step.at.since(replaced?)));
    match served.into_iter().filter_map(aged).find(|(_, age)| *age > bound) {
        Some((price, age)) => {
            let age = age.short();
            Judgement::Broken(say!(
                "{price} is served {age} after it was replaced",
                "价格改掉 {age} 之后，仍然读到 {price}"
            ))
        }
        None => Judgement::Unchanged,
    }
}

fn reader<'a>(view: &View<'a>) -> Option<&'a Reader> {
    view.node::<Reader>(view.step.node)?.0
}

/// What the reader of this step has answered.
fn answers<'a>(view: &View<'a>) -> &'a [(Request, u32)] {
    reader(view).map_or(&[], |reader| &reader.answered)
}

pub(super) fn is_older(view: &View, price: u32, than: u32) -> bool {
    position(view, price).zip(position(view, than)).is_some_and(|(one, other)| one < other)
}

fn own_write(_: &mut (), view: &View) -> Judgement {
    let mut reloads = answers(view).iter().filter_map(|(request, price)| Some((request.saved?, *price)));
    reloads.find(|(saved, price)| is_older(view, *price, *saved)).map_or(Judgement::Unchanged, |(saved, price)| {
        Judgement::Broken(say!(
            "the editor has saved {saved}, and then reads {price}",
            "已经保存了 {saved}，刷新却读到 {price}"
        ))
    })
}

fn monotonic(_: &mut (), view: &View) -> Judgement {
    let answers = answers(view);
    let mut pairs = answers.iter().flat_map(|(request, price)| {
        answers.iter().take(request.answers_before as usize).map(move |(_, before)| (*before, *price))
    });
    pairs.find(|(before, price)| is_older(view, *price, *before)).map_or(Judgement::Unchanged, |(before, price)| {
        Judgement::Broken(say!(
            "after {before} the reader gets the older price {price}",
            "读到 {before} 之后，又读到更旧的 {price}"
        ))
    })
}

fn committed(_: &mut (), view: &View) -> Judgement {
    answers(view).iter().find(|(_, price)| position(view, *price).is_none()).map_or(
        Judgement::Unchanged,
        |(_, price)| {
            Judgement::Broken(say!(
                "{price} is served, which the database has not committed",
                "读到了 {price}，而数据库并没有提交它"
            ))
        },
    )
}
