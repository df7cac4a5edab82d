//! Properties beyond those of a register. A crashed node's disk still counts.

use super::anomalies::{Freshness, Losses, ReadOutcome};
use super::disk::Disk;
use super::message::Message;
use super::plans::Clients;
use super::server::Server;
use super::settings::Settings;
use crate::components::register::calls::listed;
use crate::components::register::properties::{available, linearizable};
use faultline_protocol::prelude::*;
use faultline_sim::bookkeeping;
use faultline_sim::sorted::SortedSet;

pub mod property {
    use faultline_protocol::prelude::*;

    pub const FRESH: PropertySpec =
        always("fresh", "No stale reads after an acknowledged write", "写入确认后不会读到旧值")
            .so_far("No stale read so far", "目前没有读到旧值")
            .broken("A read missed an acknowledged write", "写入已确认，却读到旧值")
            .held("No read was stale", "没有读到旧值")
            .source("DeCandia 2007, §4.5: with R + W > N, read and write quorums overlap");
    pub const KEPT: PropertySpec =
        always("kept", "Durability: no acknowledged write is lost", "持久性：已确认的写入不丢失")
            .so_far("No acknowledged write lost so far", "目前没有丢失已确认的写入")
            .broken("An acknowledged write is lost", "已确认的写入丢失")
            .held("No acknowledged write was lost", "已确认的写入均未丢失")
            .source("DeCandia 2007, §4.4: what is put into a cart is never forgotten");
    pub const STAYS_DELETED: PropertySpec =
        always("stays-deleted", "Deleted data stays deleted", "已删除的数据不会复活")
            .so_far("No data resurrected so far", "目前没有数据复活")
            .broken("Deleted data was resurrected", "已删除的数据复活了")
            .held("No data was resurrected", "已删除的数据没有复活")
            .source("Cassandra repair: promised if it runs within gc_grace_seconds");
    pub const CONVERGED: PropertySpec = eventually("converged", "Replicas eventually converge", "各副本最终一致")
        .so_far("The replicas have not converged yet", "各副本暂时不一致")
        .broken("The replicas still differ", "各副本仍然不一致")
        .held("The replicas have converged", "各副本一致")
        .source("Vogels 2009: once updates stop, all reads come to return the last value");
    pub const NO_HINTS: PropertySpec =
        eventually("no-hints-left", "All hints are eventually cleared", "hint 最终全部清空")
            .so_far("A hint is pending", "还有 hint 待补发")
            .broken("A hint is still pending", "仍有 hint 未补发")
            .held("No hint is pending", "没有待补发的 hint")
            .source("Cassandra hints: replayed when the replica is back, or dropped on expiry");
}

pub(crate) static PROPERTIES: &[Property] = &[
    property::FRESH.watched(|| watching(Freshness::default(), fresh)),
    linearizable::<Message>(),
    property::KEPT.watched(|| watching(Default::default(), kept)),
    property::STAYS_DELETED.watched(|| watching(SortedSet::new(), stays_deleted)),
    available::<Message>(),
    property::CONVERGED.watched(|| watching(Default::default(), converged)),
    property::NO_HINTS.watched(|| watching(Outstanding::default(), no_hints)),
];

/// The run's settings, cached from the first server that starts.
#[derive(Clone, Default, Serialize)]
struct Known {
    #[serde(serialize_with = "bookkeeping::presence")]
    settings: Option<Settings>,
}

impl Known {
    fn settings(&mut self, view: &View) -> Option<&Settings> {
        if self.settings.is_none() {
            self.settings = view.all::<Server>().find_map(|(_, server)| server.map(|server| *server.settings()));
        }
        self.settings.as_ref()
    }
}

fn disk<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Disk> {
    view.node::<Server>(node).map(|(_, disk)| disk)
}

fn fresh(freshness: &mut Freshness, view: &View) -> MonitorOutput {
    let Some(ReadOutcome::Stale { found, missed }) = freshness.see(view.step, view.trace) else {
        return MonitorOutput::Unchanged;
    };
    let found = listed(&found);
    MonitorOutput::Broken(say!(
        "A read returned {found}, although x = {missed} was acknowledged before the read began",
        "x = {missed} 的写入已确认，之后发起的读请求却返回 {}",
        found.zh
    ))
}

fn kept((known, losses): &mut (Known, Losses), view: &View) -> MonitorOutput {
    let clients_overwrite = known.settings(view).is_some_and(|settings| settings.clients != Clients::Cart);
    if !losses.see(view.step, view.trace, clients_overwrite) {
        return MonitorOutput::Unchanged;
    }
    losses.lost(clients_overwrite).first().map_or(MonitorOutput::Unchanged, |value| {
        MonitorOutput::Broken(say!(
            "The write x = {value} was acknowledged, but no disk has it or a write based on it",
            "x = {value} 的写入已确认，但所有磁盘上都找不到它，也没有基于它的后续写入"
        ))
    })
}

/// The plan writes nothing after its delete: a value that follows a tombstone is the deleted one.
fn stays_deleted(has_deleted: &mut SortedSet<NodeId>, view: &View) -> MonitorOutput {
    let Some(Disk { versions, .. }) = disk(view, view.step.node) else { return MonitorOutput::Unchanged };
    if versions.is_tombstone() {
        has_deleted.insert(view.step.node);
    }
    match versions.values().first().filter(|_| has_deleted.contains(&view.step.node)) {
        Some(value) => MonitorOutput::Broken(say!(
            "A replica that had deleted the value {value} now has it again",
            "已删除的值 {value} 在副本上复活"
        )),
        None => MonitorOutput::Unchanged,
    }
}

/// Compares visible values: a tombstone equals no data.
fn converged((known, outstanding): &mut (Known, Outstanding<[Vec<u32>; 2]>), view: &View) -> MonitorOutput {
    if outstanding.has_begun() && !view.step.kind.is_event() {
        return MonitorOutput::Unchanged;
    }
    let now = LocalTime::from_micros(view.step.at.as_micros());
    let replicas = known.settings(view).map(|settings| settings.replicas(now)).unwrap_or_default();
    let mut values = replicas.iter().filter_map(|replica| disk(view, *replica)).map(|disk| disk.versions.values());
    let differing = values.next().and_then(|first| values.find(|other| *other != first).map(|other| [first, other]));
    outstanding.evaluate(differing, |[one, other]| {
        let one = listed(&one);
        let other = listed(&other);
        say!("One replica has {one}, another has {other}", "一个副本上的值是 {}，另一个副本上却是 {}", one.zh, other.zh)
    })
}

fn no_hints(outstanding: &mut Outstanding<()>, view: &View) -> MonitorOutput {
    let has_hints = view.nodes().filter_map(|node| disk(view, node)).any(|disk| !disk.hints.is_empty());
    outstanding.evaluate(has_hints.then_some(()), |()| {
        Text::new("A node still has a hint for a replica that missed a write", "有副本错过了写入，对应的 hint 仍未补发")
    })
}
