//! Load and correctness properties. A load lasts until its query returns or times out, or its process crashes.

use super::cache::Cache;
use super::client::Client;
use super::database::Database;
use super::instance::Instance;
use super::message::{Message, Read};
use super::meter::excess;
use super::settings::{Capacity, Settings};
use faultline_protocol::prelude::*;
use std::collections::{BTreeMap, VecDeque};

pub mod property {
    use faultline_protocol::prelude::*;

    pub const DATABASE_COPES: PropertySpec =
        always("database-copes", "Database load stays within capacity", "回源量不超过数据库的处理能力")
            .so_far("No database overload so far", "目前数据库没有过载")
            .broken("The database was overloaded", "数据库过载了")
            .held("The database was never overloaded", "数据库始终没有过载")
            .source("arrivals beyond capacity, over a window of 100 ms or more, can only queue");
    pub const ONE_LOAD: PropertySpec =
        always("one-load", "A missing key is loaded only once", "键未命中时只有一个请求回源")
            .so_far("No duplicate load so far", "目前没有重复回源")
            .broken("One key was loaded several times", "同一个键被重复回源")
            .held("No duplicate loads", "没有重复回源")
            .source("Nishtala 2013, §3.2.1: one client gets the lease, and the others wait for its fill");
    pub const ONE_PER_PROCESS: PropertySpec =
        always("one-per-process", "At most one load per key in each process", "同一进程内，同一个键不会并发回源")
            .so_far("No concurrent loads in a process so far", "目前进程内没有并发回源")
            .broken("Concurrent loads of a key in one process", "同一进程并发回源同一个键")
            .held("No concurrent loads within a process", "进程内没有并发回源")
            .source("Go singleflight: one execution is in flight for a key at a time");
    pub const NO_MISS: PropertySpec = always("no-miss", "The hot key is always cached", "热点键一直在缓存里")
        .so_far("No read has missed so far", "目前请求全部命中")
        .broken("A read missed the cache", "有请求未命中缓存")
        .held("No read had to wait for a load", "没有请求需要等回源")
        .source("Vattani 2015: with high probability the value is recomputed before it expires");
    pub const SERVERS_COPE: PropertySpec =
        always("servers-cope", "Every cache server stays within capacity", "每台缓存的请求量都不超过其处理能力")
            .so_far("No cache overload so far", "目前没有缓存过载")
            .broken("A cache server was overloaded", "有一台缓存过载了")
            .held("No cache server was overloaded", "没有缓存服务器过载")
            .source("Nishtala 2013, §3.3: one key can be a fifth of a server's requests");
    pub const NEVER_DENIED: PropertySpec =
        always("never-denied", "An existing row is never reported missing", "存在的数据不会被误报为不存在")
            .so_far("No false “not found” so far", "目前没有数据被误报为不存在")
            .broken("An existing row was reported missing", "数据存在，却返回不存在")
            .held("No row was wrongly reported missing", "没有数据被误判为不存在")
            .source("a read must find a row that was committed and announced before it");
    pub const RECOVERS: PropertySpec = eventually(
        "recovers",
        "Recovery: after a failure, an unbroken run of successful reads makes up at least 10% of all reads",
        "故障后能恢复：连续成功的请求数达到请求总数的 10%",
    )
    .so_far("Reads failing; not yet recovered", "有请求失败，还没恢复")
    .broken("The service did not recover", "服务未能恢复")
    .held("Reads succeed by the end of the run", "运行结束时请求能正常处理")
    .source("Bronson 2021: a metastable failure persists after its trigger is removed");
}

pub(crate) static PROPERTIES: &[Property] = &[
    property::DATABASE_COPES.watched(|| watching(VecDeque::new(), database_copes)),
    property::ONE_LOAD.watched(|| watching((), one_load)),
    property::ONE_PER_PROCESS.watched(|| watching((), one_per_process)),
    property::NO_MISS.watched(|| watching((), no_miss)),
    property::SERVERS_COPE.watched(|| watching(BTreeMap::new(), servers_cope)),
    property::NEVER_DENIED.watched(|| watching((), never_denied)),
    property::RECOVERS.watched(|| watching(Outstanding::default(), recovers)),
];

/// The role that runs at a node.
fn at<'a, R: Role>(view: &View<'a>, node: NodeId) -> Option<&'a R> {
    view.node::<R>(node)?.0
}

fn sent(view: &View) -> Option<Message> {
    view.sent()?.payload.get().copied()
}

fn delivered(view: &View) -> Option<Message> {
    view.delivered()?.payload.get().copied()
}

fn database_copes(arrivals: &mut VecDeque<LocalTime>, view: &View) -> MonitorOutput {
    let Some(Message::Load(_)) = delivered(view) else { return MonitorOutput::Unchanged };
    let capacity = at::<Database>(view, view.step.node).map(|database| database.settings.database_capacity());
    match capacity.and_then(|capacity| excess(arrivals, view.now(view.step.node), capacity)) {
        Some((_, possible, window)) => {
            let window = window.short();
            MonitorOutput::Broken(say!(
                "queries exceed the database's capacity of {possible} per {window}",
                "查询量超过了数据库的处理上限：每 {window} 最多 {possible} 次"
            ))
        }
        None => MonitorOutput::Unchanged,
    }
}

fn servers_cope(arrivals: &mut BTreeMap<NodeId, VecDeque<LocalTime>>, view: &View) -> MonitorOutput {
    let Some(Message::Get { .. }) = delivered(view) else { return MonitorOutput::Unchanged };
    let server = view.step.node;
    let capacity = at::<Cache>(view, server).and_then(|cache| cache.settings.cache_capacity());
    match capacity.and_then(|capacity| excess(arrivals.entry(server).or_default(), view.now(server), capacity)) {
        Some(_) => {
            let limit = capacity.map_or(0, Capacity::per_second);
            MonitorOutput::Broken(say!(
                "lookups exceed one server's capacity of {limit} per second",
                "一个缓存节点的查询量超过了每秒 {limit} 次的处理上限"
            ))
        }
        None => MonitorOutput::Unchanged,
    }
}

fn one_load(_: &mut (), view: &View) -> MonitorOutput {
    let Some(Message::Load(read @ Read { key, .. })) = sent(view) else { return MonitorOutput::Unchanged };
    let loads = view.all::<Instance>().filter_map(|(node, instance)| Some(instance?.loads_of(key, view.now(node))));
    if loads.sum::<usize>() > 1 {
        return MonitorOutput::Broken(say!(
            "key {key} is loaded again while an earlier load is in flight",
            "键 {key} 的上一次回源还没结束，又开始了一次"
        ));
    }
    let Some(home) = at::<Instance>(view, view.step.node).map(|instance| instance.settings.home(read)) else {
        return MonitorOutput::Unchanged;
    };
    let cached = at::<Cache>(view, home).and_then(|cache| cache.entries.get(&key));
    if cached.is_some_and(|cached| view.now(home) < cached.expires) {
        return MonitorOutput::Broken(say!(
            "key {key} is reloaded even though a fresh value is cached",
            "缓存里已经有键 {key} 的新值，却又回源了一次"
        ));
    }
    MonitorOutput::Unchanged
}

fn one_per_process(_: &mut (), view: &View) -> MonitorOutput {
    let Some(Message::Load(Read { key, .. })) = sent(view) else { return MonitorOutput::Unchanged };
    let node = view.step.node;
    match at::<Instance>(view, node).map_or(0, |instance| instance.loads_of(key, view.now(node))) {
        0 | 1 => MonitorOutput::Unchanged,
        loads => MonitorOutput::Broken(say!(
            "one process has {loads} concurrent loads of key {key}",
            "同一个进程对键 {key} 同时发起了 {loads} 次回源"
        )),
    }
}

fn no_miss(_: &mut (), view: &View) -> MonitorOutput {
    let Some(Message::Miss { read: Read { key, .. }, .. }) = sent(view) else { return MonitorOutput::Unchanged };
    MonitorOutput::Broken(say!(
        "a read misses key {key} and has to wait for the database",
        "请求未命中键 {key}，只能等待回源"
    ))
}

fn never_denied(_: &mut (), view: &View) -> MonitorOutput {
    match at::<Client>(view, Settings::CLIENTS).and_then(|client| client.denied) {
        Some(Read { key, .. }) => MonitorOutput::Broken(say!(
            "key {key} exists in the database, but a read gets “not found”",
            "数据库里有键 {key}，请求却得到“不存在”"
        )),
        None => MonitorOutput::Unchanged,
    }
}

fn recovers(outstanding: &mut Outstanding<u32>, view: &View) -> MonitorOutput {
    let client = at::<Client>(view, Settings::CLIENTS);
    if client.is_none() && outstanding.has_begun() {
        return MonitorOutput::Unchanged;
    }
    outstanding.evaluate(client.and_then(Client::unrecovered), |_| {
        Text::new(
            "reads failed, and no sustained run of successes followed",
            "有请求失败，此后未能恢复到持续成功的状态",
        )
    })
}
