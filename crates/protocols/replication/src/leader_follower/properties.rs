//! Properties: the register's consistency guarantees, and what a failover must preserve.

use super::log::{FIRST_TERM, Log};
use super::message::Message;
use super::server::Server;
use crate::components::register::calls::{Event, Open, Reply};
use crate::components::register::{Verb, properties as register};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

pub mod property {
    pub use crate::components::register::properties::{LINEARIZABLE, MONOTONIC_READS};
    use faultline_protocol::prelude::*;

    pub const WRITES_KEPT: PropertySpec =
        always("writes-kept", "A failover loses no acknowledged write", "主从切换不丢已确认的写入")
            .so_far("No acknowledged write lost so far", "目前没有丢失已确认的写入")
            .broken("The failover lost an acknowledged write", "主从切换丢了已确认的写入")
            .held("No acknowledged write was lost", "已确认的写入均未丢失")
            .source("MySQL replication: the purpose of semisynchronous replication");
    pub const READS_KEPT: PropertySpec =
        always("reads-kept", "Writes that a client has read survive failover", "已读到的写入在主从切换后不丢失")
            .so_far("No observed write lost so far", "目前已读到的数据均未丢失")
            .broken("The failover lost an observed write", "主从切换丢失了客户端已读到的数据")
            .held("No observed write was lost", "已被读到的写入均未丢失")
            .source("MySQL replication: why AFTER_SYNC is the default wait point");
    pub const ONE_LEADER: PropertySpec = always(
        "one-leader",
        "No split brain: once the new primary accepts a write, the old primary accepts no more writes",
        "不发生脑裂：新主库接受写入后，旧主库不再接受写入",
    )
    .so_far("No split brain so far", "目前只有一个主库接受写入")
    .broken("Split brain: two primaries took writes", "脑裂：两个主库都接受了写入")
    .held("Only one primary took writes at a time", "始终只有一个主库接受写入")
    .source("two divergent logs cannot both be kept");
    pub const COPIES_EQUAL: PropertySpec =
        eventually("copies-equal", "Convergence: live servers eventually agree", "最终一致性：存活的各库最终收敛")
            .so_far("The servers have not converged yet", "主从数据暂时不一致")
            .broken("The servers did not converge", "主从数据仍不一致")
            .held("The live servers have converged", "存活节点数据一致")
            .source("every server applies the same log in the same order");
}

pub(crate) static PROPERTIES: &[Property] = &[
    register::read_your_writes::<Message>(),
    register::monotonic_reads::<Message>(),
    property::WRITES_KEPT.watched(|| watching(Observed::default(), writes_kept)),
    property::READS_KEPT.watched(|| watching(Observed::default(), reads_kept)),
    property::ONE_LEADER.watched(|| watching(Accepted::default(), one_leader)),
    property::COPIES_EQUAL.watched(|| watching(Outstanding::default(), copies_equal)),
    register::linearizable::<Message>(),
    register::available::<Message>(),
];

/// A server's log, or its durable log while it is down.
pub(super) fn log_of<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Log> {
    view.node::<Server>(node).map(|(server, disk)| server.map_or(&disk.log, |server| &server.log))
}

/// The server of this step, if it believes that it is the primary.
fn acting_primary<'a>(view: &View<'a>) -> Option<&'a Server> {
    view.node::<Server>(view.step.node)?.0.filter(|server| server.leads())
}

/// The values that clients have observed, and the primary that must have them.
#[derive(Clone, Default, Serialize)]
struct Observed {
    open: Open,
    values: SortedSet<u32>,
    /// The term and node of the latest promotion.
    promoted: Option<(u32, NodeId)>,
}

impl Observed {
    /// An observed value that the latest primary lacks, and that primary's term. Only a new observation or a promotion
    /// can change the result.
    fn missing(&mut self, view: &View, observed_value: fn(Event) -> Option<u32>) -> Option<(u32, u32)> {
        let observed = self.open.see::<Message>(view.step, view.trace).and_then(observed_value);
        if let Some(value) = observed {
            self.values.insert(value);
        }
        let newest = self.promoted.map_or(FIRST_TERM, |(term, _)| term);
        match acting_primary(view).filter(|primary| primary.term > newest) {
            Some(primary) => self.promoted = Some((primary.term, view.step.node)),
            None if observed.is_none() => return None,
            None => {}
        }
        let (term, primary) = self.promoted?;
        let log = log_of(view, primary)?;
        let lacks = |value: &u32| !log.has(*value);
        let missing = if observed.is_some() { observed.filter(lacks) } else { self.values.iter().copied().find(lacks) };
        Some((missing?, term))
    }
}

fn writes_kept(observed: &mut Observed, view: &View) -> MonitorOutput {
    let acknowledged =
        |event| if let Event::Ended(Verb::Write(value), Reply::Done) = event { Some(value) } else { None };
    observed.missing(view, acknowledged).map_or(MonitorOutput::Unchanged, |(value, term)| {
        MonitorOutput::Broken(say!(
            "The write x = {value} was acknowledged, but the new primary (term {term}) does not have it",
            "x = {value} 的写入已确认，但新主库（任期 {term}）上没有这次写入"
        ))
    })
}

fn reads_kept(observed: &mut Observed, view: &View) -> MonitorOutput {
    let read = |event| if let Event::Ended(_, Reply::Found(values)) = event { values.first().copied() } else { None };
    observed.missing(view, read).map_or(MonitorOutput::Unchanged, |(value, term)| {
        MonitorOutput::Broken(say!(
            "A client read x = {value}, but the new primary (term {term}) does not have it",
            "客户端读到过 x = {value}，但新主库（任期 {term}）上没有这个值"
        ))
    })
}

/// The writes that primaries have accepted. A deposed primary that accepts none is harmless.
#[derive(Clone, Default, Serialize)]
struct Accepted {
    newest_term: u32,
    /// Each server's term and log end when it was last seen as a primary.
    ends: SortedMap<NodeId, (u32, u32)>,
}

fn one_leader(accepted: &mut Accepted, view: &View) -> MonitorOutput {
    let Some(primary) = acting_primary(view) else { return MonitorOutput::Unchanged };
    let term = primary.term;
    let end = primary.log.end();
    let newest = accepted.newest_term;
    let before = accepted.ends.insert(view.step.node, (term, end));
    let has_grown =
        view.step.kind != StepKind::Start && before.is_some_and(|before| before.0 == term && before.1 < end);
    let Some(write) = primary.log.get(end).filter(|_| has_grown) else { return MonitorOutput::Unchanged };
    accepted.newest_term = newest.max(term);
    if term >= newest {
        return MonitorOutput::Unchanged;
    }
    let value = write.value;
    MonitorOutput::Broken(say!(
        "The old primary (term {term}) accepted x = {value} after the new one (term {newest}) had accepted a write",
        "新主库（任期 {newest}）已开始处理写入，旧主库（任期 {term}）却仍写入了 x = {value}"
    ))
}

fn copies_equal(outstanding: &mut Outstanding<(Option<u32>, Option<u32>)>, view: &View) -> MonitorOutput {
    let mut values = view.all::<Server>().filter_map(|(_, server)| Some(server?.value));
    let differing = values.next().and_then(|one| Some((one, values.find(|other| *other != one)?)));
    outstanding.evaluate(differing, |(one, other)| {
        let one = value_text(one);
        let other = value_text(other);
        say!("One server has x = {one}, but another has x = {other}", "一个库上 x = {one}，另一个却是 x = {other}")
    })
}

/// A value, formatted as in the history view.
pub(super) fn value_text(value: Option<u32>) -> String {
    value.map_or_else(|| "nil".to_owned(), |value| value.to_string())
}
