//! What is judged: what any client of one value may expect, and what a failover must keep.

use super::log::{FIRST_TERM, Log};
use super::message::Message;
use super::server::Server;
use faultline_components::register::calls::{Event, Open, Reply};
use faultline_components::register::{Verb, properties as register};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

pub mod claim {
    pub use faultline_components::register::properties::{AVAILABLE, LINEARIZABLE, MONOTONIC_READS, READ_YOUR_WRITES};
    use faultline_protocol::prelude::*;

    pub const WRITES_KEPT: Claim =
        always("writes-kept", "The newest leader has every acknowledged write", "已确认的写入，最新的主库都有")
            .so_far("No acknowledged write is lost so far", "目前没有丢失已确认的写入")
            .broken("The leader lacks an acknowledged write", "新主库缺少已确认的写入")
            .held("No acknowledged write was lost", "已确认的写入都还在")
            .source("MySQL replication: what semisynchronous replication is for");
    pub const READS_KEPT: Claim =
        always("reads-kept", "The newest leader has every write that was read", "被读到过的写入，最新的主库都有")
            .so_far("All that was read is still there", "目前读到过的写入都还在")
            .broken("The leader lacks a write that was read", "新主库缺少被读到过的写入")
            .held("All that was read stayed", "读到过的写入都还在")
            .source("MySQL replication: why AFTER_SYNC is the default wait point");
    pub const ONE_LEADER: Claim =
        always("one-leader", "An old leader accepts no write after a new one has", "新主库接受写入后，旧主库不再接受")
            .so_far("One leader takes writes at a time", "目前只有一个主库接受写入")
            .broken("Two leaders accepted writes", "两个主库都在接受写入（脑裂）")
            .held("One leader took writes at a time", "始终只有一个主库接受写入")
            .source("two logs that have diverged cannot both be kept");
    pub const COPIES_EQUAL: Claim =
        eventually("copies-equal", "In the end all running servers show one value", "运行中的各库最终一致")
            .so_far("The copies differ for now", "各副本暂时不一致")
            .broken("The copies still differ", "各副本仍不一致")
            .held("The running copies are equal", "运行中的副本一致")
            .source("all apply one log, in its order");
}

pub static PROPERTIES: &[Property] = &[
    register::read_your_writes::<Message>(),
    register::monotonic_reads::<Message>(),
    claim::WRITES_KEPT.watched(|| watching(Witnessed::default(), writes_kept)),
    claim::READS_KEPT.watched(|| watching(Witnessed::default(), reads_kept)),
    claim::ONE_LEADER.watched(|| watching(Accepted::default(), one_leader)),
    claim::COPIES_EQUAL.watched(|| watching(Outstanding::default(), copies_equal)),
    register::linearizable::<Message>(),
    register::available::<Message>(),
];

/// A server's log: that on its disk while it is down.
pub(super) fn log_of<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Log> {
    view.node::<Server>(node).map(|(server, disk)| server.map_or(&disk.log, |server| &server.log))
}

/// The server at which the step happens, if it takes itself for the leader.
fn acting_leader<'a>(view: &View<'a>) -> Option<&'a Server> {
    view.node::<Server>(view.step.node)?.0.filter(|server| server.leads())
}

/// Values that clients know to be written, and who must have them.
#[derive(Clone, Default, Serialize)]
struct Witnessed {
    open: Open,
    values: SortedSet<u32>,
    /// The newest term in which a server was promoted, and that server.
    promoted: Option<(u32, NodeId)>,
}

impl Witnessed {
    /// A value that the newest leader lacks, and that leader's term. Only a new witness or a new leader can change
    /// that.
    fn missing(&mut self, view: &View, witnesses: fn(Event) -> Option<u32>) -> Option<(u32, u32)> {
        let witnessed = self.open.see::<Message>(view.step, view.trace).and_then(witnesses);
        if let Some(value) = witnessed {
            self.values.insert(value);
        }
        let newest = self.promoted.map_or(FIRST_TERM, |(term, _)| term);
        match acting_leader(view).filter(|leader| leader.term > newest) {
            Some(leader) => self.promoted = Some((leader.term, view.step.node)),
            None if witnessed.is_none() => return None,
            None => {}
        }
        let (term, leader) = self.promoted?;
        let log = log_of(view, leader)?;
        let lacks = |value: &u32| !log.has(*value);
        let missing =
            if witnessed.is_some() { witnessed.filter(lacks) } else { self.values.iter().copied().find(lacks) };
        Some((missing?, term))
    }
}

fn writes_kept(witnessed: &mut Witnessed, view: &View) -> Judgement {
    let acknowledged =
        |event| if let Event::Ended(Verb::Write(value), Reply::Done) = event { Some(value) } else { None };
    witnessed.missing(view, acknowledged).map_or(Judgement::Unchanged, |(value, term)| {
        Judgement::Broken(say!(
            "The write of {value} was acknowledged, but the new primary (term {term}) does not have it",
            "写入 {value} 已得到确认，任期 {term} 的主库却没有它"
        ))
    })
}

fn reads_kept(witnessed: &mut Witnessed, view: &View) -> Judgement {
    let read = |event| if let Event::Ended(_, Reply::Found(values)) = event { values.first().copied() } else { None };
    witnessed.missing(view, read).map_or(Judgement::Unchanged, |(value, term)| {
        Judgement::Broken(say!(
            "A client read {value}, but the new primary (term {term}) does not have it",
            "有客户端读到过 {value}，任期 {term} 的主库却没有它"
        ))
    })
}

/// What leaders have accepted. One that only believes to lead, or refuses, does no harm.
#[derive(Clone, Default, Serialize)]
struct Accepted {
    newest_term: u32,
    /// Where the log of each server ended when it was last seen leading.
    ends: SortedMap<NodeId, (u32, u32)>,
}

fn one_leader(accepted: &mut Accepted, view: &View) -> Judgement {
    let Some(leader) = acting_leader(view) else { return Judgement::Unchanged };
    let (term, end, newest) = (leader.term, leader.log.end(), accepted.newest_term);
    let before = accepted.ends.insert(view.step.node, (term, end));
    let has_grown =
        view.step.kind != StepKind::Start && before.is_some_and(|before| before.0 == term && before.1 < end);
    let Some(write) = leader.log.get(end).filter(|_| has_grown) else { return Judgement::Unchanged };
    accepted.newest_term = newest.max(term);
    if term >= newest {
        return Judgement::Unchanged;
    }
    let value = write.value;
    Judgement::Broken(say!(
        "The old primary (term {term}) accepted {value} after the new one (term {newest}) had accepted a write",
        "任期 {newest} 的主库已经接受过写入，任期 {term} 的主库又接受了 {value}"
    ))
}

fn copies_equal(outstanding: &mut Outstanding<(Option<u32>, Option<u32>)>, view: &View) -> Judgement {
    let mut values = view.all::<Server>().filter_map(|(_, server)| Some(server?.value));
    let differing = values.next().and_then(|one| Some((one, values.find(|other| *other != one)?)));
    outstanding.judge(differing, |(one, other)| {
        let (one, other) = (shown(one), shown(other));
        say!("One server shows {one}, another {other}", "一个库的值是 {one}，另一个是 {other}")
    })
}

/// A value as the history writes it.
pub(super) fn shown(value: Option<u32>) -> String {
    value.map_or_else(|| "nil".to_owned(), |value| value.to_string())
}
