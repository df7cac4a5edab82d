//! Measures: those of any register, plus replication lag, throughput and load per server.

use super::log::{LogPosition, Record, covers};
use super::message::{ClientMessage, Message, Request, Timer};
use crate::components::register::calls::{Call, Event, Reply, calls, events};
use crate::components::register::{self, Verb};
use faultline_check::measure::{Measure, Total, Unit};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::trace::{Ending, Trace};

pub(super) fn measures(trace: &Trace, faults: &[Fault], ending: Ending) -> Vec<Measure> {
    let measure =
        |id, en, zh, unit, value| Measure::of(id, Text::new(en, zh), unit, Total { value, goes_on: false }, ending);
    let lags = lags(trace);
    let reads = reads_served(trace);
    let replicas: SortedSet<NodeId> = lags.keys().map(|(replica, _)| *replica).collect();
    let most_applied =
        replicas.iter().map(|replica| lags.keys().filter(|(node, _)| node == replica).count() as u64).max();
    let is_forwarded_read =
        |(_, message): &(_, &Message)| matches!(message, Message::PassOn(Request { verb: Verb::Read, .. }));
    let forwarded = sent(trace).filter(is_forwarded_read).count() as u64;
    let mut measures = register::measures::<Message>(trace, faults, ending, &lost(trace));
    measures.extend([
        measure(
            "lag",
            "Maximum replication lag (applied writes)",
            "最大主从延迟（已回放的写入）",
            Unit::Micros,
            lags.values().copied().max(),
        ),
        measure("served-per-second", "Throughput (requests/s)", "吞吐量（QPS）", Unit::Count, served_per_second(trace)),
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
pub fn lost(trace: &Trace) -> Vec<u32> {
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

/// The replication lag of each value on each replica, in microseconds from acceptance to apply.
fn lags(trace: &Trace) -> SortedMap<(NodeId, u32), u64> {
    let mut accepted = SortedMap::new();
    let mut logged = SortedMap::new();
    let mut lags = SortedMap::new();
    for (step_index, step) in trace.steps.iter().enumerate() {
        let (StepKind::Write(local) | StepKind::Fire(local)) = step.kind else { continue };
        let payload = &trace.local(local).payload;
        if let Some(&Record::Entry { index, write }) = payload.get() {
            let since = *accepted.entry(write.value).or_insert(step.at);
            logged.insert((step.node, index), (write.value, since));
        } else if let Some(&Timer::Apply { index }) = payload.get()
            && let Some(&(value, since)) = logged.get(&(step.node, index))
            && !is_blocked(trace, step_index)
        {
            lags.insert((step.node, value), step.at.since(since).as_micros());
        }
    }
    lags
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

/// Measured from the first request to the last response.
fn served_per_second(trace: &Trace) -> Option<u64> {
    let calls = calls::<Message>(trace);
    let responses = || calls.iter().filter_map(Call::answered);
    (responses().count() as u64 * 1_000_000).checked_div(responses().max()?.since(calls.first()?.called).as_micros())
}
