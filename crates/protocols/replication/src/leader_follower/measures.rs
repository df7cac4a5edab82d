//! Measures: those of any register, plus replication lag, throughput and load per server.

use super::log::{LogPosition, Record, covers};
use super::message::{ClientMessage, Message, Request, Timer};
use super::properties::property::COPIES_EQUAL;
use super::server::Server;
use crate::components::register::calls::{Call, Event, Reply, calls, events};
use crate::components::register::{self, Verb};
use faultline_check::measure::{Finished, Measure, Total, Unit};
use faultline_protocol::prelude::*;
use faultline_sim::node::look;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::trace::Trace;

pub(super) fn measures(run: &Finished) -> Vec<Measure> {
    let trace = run.trace;
    let measure = |id, en, zh, unit, value| run.measure(id, Text::new(en, zh), unit, Total { value, goes_on: false });
    let replication = Replication::read(trace);
    let lags = &replication.lags;
    let reads = reads_served(trace);
    let replicas: SortedSet<NodeId> = lags.keys().map(|(replica, _)| *replica).collect();
    let most_applied =
        replicas.iter().map(|replica| lags.keys().filter(|(node, _)| node == replica).count() as u64).max();
    let is_forwarded_read =
        |(_, message): &(_, &Message)| matches!(message, Message::PassOn(Request { verb: Verb::Read, .. }));
    let forwarded = sent(trace).filter(is_forwarded_read).count() as u64;
    let mut measures = register::measures::<Message>(run, &lost(trace));
    measures.extend([
        run.measure(
            "lag",
            Text::new("Maximum replication lag", "最大主从延迟"),
            Unit::Micros,
            replication.longest_lag(run),
        ),
        measure("served-per-second", "Throughput (requests/s)", "吞吐量（QPS）", Unit::Count, served_per_second(run)),
        measure(
            "reads-per-server",
            "Maximum reads served by one server",
            "单库读请求数最大值",
            Unit::Count,
            reads.values().copied().max(),
        ),
        measure(
            "writes-per-follower",
            "Maximum writes applied by one replica",
            "单个从库回放写入数的最大值",
            Unit::Count,
            most_applied,
        ),
        measure("reads-passed-on", "Reads forwarded", "被转发的读请求数", Unit::Count, Some(forwarded)),
    ]);
    measures
}

/// The values of the acknowledged writes that the latest primary does not have.
pub(crate) fn lost(trace: &Trace) -> Vec<u32> {
    let Some((term, inherited)) = latest_primary(trace) else { return Vec::new() };
    let lost = events::<Message>(&trace.steps, trace).into_iter().filter_map(|(step, event)| {
        let (StepKind::Deliver(done), Event::Ended(Verb::Write(value), Reply::Done)) = (step.kind, event) else {
            return None;
        };
        let Message::Client(ClientMessage::Done { session, .. }) = trace.message(done).payload.get()? else {
            return None;
        };
        (session.position.term < term && !covers(inherited, session.position)).then_some(value)
    });
    lost.collect()
}

/// All messages with their senders.
fn sent(trace: &Trace) -> impl Iterator<Item = (NodeId, &Message)> {
    trace.messages.iter().filter_map(|message| Some((message.name.from, message.payload.get()?)))
}

/// The term of the last promoted primary, and its log at promotion.
fn latest_primary(trace: &Trace) -> Option<(u32, &[LogPosition])> {
    let announced = sent(trace).filter_map(|(from, message)| match message {
        Message::Follow { term } => Some((*term, from)),
        _ => None,
    });
    let newest = announced.max()?;
    sent(trace).find_map(|(from, message)| match message {
        Message::Position { term, term_ends, .. } if (*term, from) == newest => Some((*term, &term_ends[..])),
        _ => None,
    })
}

#[derive(Default)]
struct Replication {
    /// Where and when each value was accepted.
    accepted: SortedMap<u32, (NodeId, Instant)>,
    /// The lag of each value on each replica that has applied it, in microseconds from acceptance to apply.
    lags: SortedMap<(NodeId, u32), u64>,
}

impl Replication {
    fn read(trace: &Trace) -> Replication {
        let mut replication = Replication::default();
        let mut logged = SortedMap::new();
        for (step_index, step) in trace.steps.iter().enumerate() {
            let (StepKind::Write(local) | StepKind::Fire(local)) = step.kind else { continue };
            let payload = &trace.local(local).payload;
            if let Some(&Record::Entry { index, write }) = payload.get() {
                let (_, since) = *replication.accepted.entry(write.value).or_insert((step.node, step.at));
                logged.insert((step.node, index), (write.value, since));
            } else if let Some(&Timer::Apply { index }) = payload.get()
                && let Some(&(value, since)) = logged.get(&(step.node, index))
                && !is_blocked(trace, step_index)
            {
                replication.lags.insert((step.node, value), step.at.since(since).as_micros());
            }
        }
        replication
    }

    /// While live servers differ, it includes the age of the oldest write that one of them lacks.
    fn longest_lag(&self, run: &Finished) -> Total {
        let applied = self.lags.values().map(|lag| Total::of(*lag));
        let Some(differ_since) = run.unmet_since(COPIES_EQUAL.id) else { return Total::longest(applied) };

        let nodes = (0..run.topology.nodes.len() as u8).map(NodeId);
        let servers = nodes.filter(|node| look::<Server>(&*run.topology.nodes[node.index()].node).is_some());
        let oldest =
            servers.filter(|server| !run.is_down(*server)).filter_map(|server| self.first_missing(server)).min();
        Total::longest(applied.chain([run.duration(oldest.unwrap_or(differ_since), None)]))
    }

    /// When the first write after a server's latest one was accepted.
    fn first_missing(&self, server: NodeId) -> Option<Instant> {
        let mut latest = None;
        for (value, (origin, at)) in &self.accepted {
            if *origin == server || self.lags.contains_key(&(server, *value)) {
                latest = latest.max(Some(*at));
            }
        }
        self.accepted.values().map(|(_, at)| *at).filter(|at| Some(*at) > latest).min()
    }
}

/// Whether the apply at this step is blocked by a lock and rescheduled.
fn is_blocked(trace: &Trace, step: usize) -> bool {
    let next = trace.steps.get(step + 1).map(|next| next.kind);
    matches!(next, Some(StepKind::Set(timer)) if trace.local(timer).name.kind == "apply")
}

/// The number of reads that each server served locally.
fn reads_served(trace: &Trace) -> SortedMap<NodeId, u64> {
    let mut reads = SortedMap::new();
    for (_, message) in sent(trace) {
        if let Message::Client(ClientMessage::Value { session, .. }) = message
            && let Some(server) = session.first_read_at
        {
            *reads.entry(server).or_default() += 1;
        }
    }
    reads
}

/// Measured from the first request until the last one has succeeded or failed.
fn served_per_second(run: &Finished) -> Option<u64> {
    let calls = calls::<Message>(run.trace);
    let served = calls.iter().filter_map(Call::answered).count() as u64;
    let is_waiting =
        |call: &Call| call.ended.is_none() && run.outages(call.client).all(|outage| outage.from < call.called);
    let last = calls.iter().filter_map(|call| Some(call.ended.as_ref()?.0)).max();
    run.per_second(served, calls.first()?.called, last.filter(|_| !calls.iter().any(is_waiting))).value
}
