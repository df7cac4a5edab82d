//! Measures of staleness and cost, common to all strategies.

use super::message::Message;
use super::observer::{Times, clock, stale_entries};
use super::writer::Writer;
use faultline_check::measure::{Finished, Measure, Total, Unit};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::node::Node;
use faultline_sim::role::Now;
use faultline_sim::trace::{Ending, LocalIndex, Step, Trace};
use std::sync::Arc;

/// How long the cache held a price that differed from the database's.
pub const STALE_FOR: &str = "stale-for";

pub(super) fn measures(run: &Finished) -> Vec<Measure> {
    let Finished { trace, topology, faults, .. } = *run;
    let mut nodes: Vec<Arc<dyn Node>> = topology.nodes.iter().map(|spec| spec.node.cloned()).collect();
    let mut unsynced = vec![Vec::new(); nodes.len()];
    let mut times = Times::new();
    let mut stale_for = Total::of(0);
    let mut stale_answers = 0;
    let first_writer = topology.named("w1");
    let mut began = None;
    let mut saved = None;
    for (index, &step) in trace.steps.iter().enumerate() {
        if let Some(node) = Arc::get_mut(&mut nodes[step.node.index()]) {
            replay(step, node, &mut unsynced[step.node.index()], trace, faults);
        }
        let view = View::new(step, trace, &nodes);
        let served = times.observe(&view);
        stale_answers += served.iter().filter(|it| it.replaced.is_some_and(|replaced| replaced < it.asked)).count();
        let next = trace.steps.get(index + 1).map(|next| next.at);
        if next != Some(step.at) {
            stale_for = Total::sum([stale_for, stale_until(&view, next, run)]);
        }
        if let Some((Some(writer), _)) = first_writer.and_then(|node| view.node::<Writer>(node)) {
            // A failed write does not count toward the next one.
            began = began.filter(|_| saved.is_some() || writer.is_saved || !writer.steps.is_empty());
            began = began.or((!writer.steps.is_empty()).then_some(step.at));
            saved = saved.or(writer.is_saved.then_some(step.at));
        }
    }
    let loads = trace.messages.iter().filter(|message| matches!(message.payload.get(), Some(Message::Load { .. })));
    let is_abandoned = saved.is_none() && first_writer.is_some_and(|writer| run.is_down(writer));
    let write_time = began.filter(|_| !is_abandoned).map(|began| run.duration(began, saved)).unwrap_or_default();
    let line = |id, en, zh, unit, total| run.measure(id, Text::new(en, zh), unit, total);
    vec![
        line(STALE_FOR, "Staleness window", "缓存不一致的时长", Unit::Micros, stale_for),
        line(
            "stale-answers",
            "Stale reads after the commit",
            "提交后读到旧值的次数",
            Unit::Count,
            Total::of(stale_answers as u64),
        ),
        line("loads", "Database reads", "回源次数", Unit::Count, Total::of(loads.count() as u64)),
        line("write-time", "Write latency", "写请求耗时", Unit::Micros, write_time),
    ]
}

/// How long any cached value is stale between this step and the next. Expiry is not an event, so after the last step of
/// a quiescent run this is the entry's remaining TTL.
fn stale_until(view: &View, next: Option<Instant>, run: &Finished) -> Total {
    let at = view.step.at;
    let life = |node, expires| clock(view.trace, node, at).instant_of(LocalTime::from_micros(expires)).since(at);
    let lives = stale_entries(view).into_iter().map(|entry| entry.expires.map(|expires| life(entry.node, expires)));
    let longest = lives.map(|life| life.map_or(u64::MAX, Span::as_micros)).max().unwrap_or(0);
    match next {
        Some(next) => Total::of(longest.min(next.since(at).as_micros())),
        None if longest <= run.end().since(at).as_micros() => Total::of(longest),
        None if run.ending == Ending::Quiescent && longest < u64::MAX => Total::of(longest),
        None => run.duration(at, None),
    }
}

/// Replays a step on a node, because the trace records events but not cache contents.
fn replay(step: Step, node: &mut dyn Node, unsynced: &mut Vec<LocalIndex>, trace: &Trace, faults: &[Fault]) {
    let clock = clock(trace, step.node, step.at);
    // No role uses randomness, and their effects are already steps of the trace.
    let now = Now { me: step.node, monotonic: clock.monotonic(step.at), wall: clock.wall(step.at), seed: 0 };
    let effects = &mut Vec::new();
    match step.kind {
        StepKind::Start => node.start(now, effects),
        StepKind::Deliver(message) => {
            let message = trace.message(message);
            node.receive(now, message.name.from, &*message.payload, effects);
        }
        StepKind::Fire(timer) => node.fire(now, &*trace.local(timer).payload, effects),
        StepKind::Disconnected(peer) => node.disconnected(now, peer, effects),
        StepKind::Write(record) => {
            unsynced.push(record);
            node.write(&*trace.local(record).payload);
        }
        StepKind::Durable(record) => {
            let count = unsynced.extract_if(.., |written| *written <= record).count();
            node.synced(now, count, effects);
        }
        StepKind::Inject(fault) => match faults.get(usize::from(fault)) {
            Some(Fault::Crash { .. }) => node.crash(std::mem::take(unsynced).len()),
            Some(Fault::PowerLoss { kept, .. }) => node.crash(std::mem::take(unsynced).len().min(*kept as usize)),
            Some(Fault::CustomFault { key, arguments, .. }) => drop(node.on_custom_fault(now, key, arguments, effects)),
            _ => {}
        },
        _ => {}
    }
}
