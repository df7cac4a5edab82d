//! Convergence time, state size and message counts.

use super::message::{Cause, Message, Record, Snapshot};
use super::state::State;
use faultline_check::measure::{Finished, Measure, Total, Unit};
use faultline_protocol::prelude::*;
use faultline_sim::trace::{Step, Trace};

pub(super) fn measures(run: &Finished) -> Vec<Measure> {
    let trace = run.trace;
    let count = |id, en, zh, value: usize| run.measure(id, Text::new(en, zh), Unit::Count, Total::of(value as u64));
    let records = || trace.locals.iter().filter_map(|local| local.payload.get::<Record>());
    let updates = records().filter(|record| matches!(record.cause, Cause::Update(_))).count();
    let largest = records().map(|record| record.snapshot.state.entries()).max().unwrap_or(0);
    let entries = |message: &Message| match message {
        Message::State(snapshot) | Message::StateBack(snapshot) => snapshot.state.entries(),
        Message::Operation(_) => 1,
        Message::Ack(_) => 0,
    };
    let sent = trace.messages.iter().filter_map(|message| message.payload.get()).map(entries).sum();
    let name = Text::new("Time to converge after the last update or recovery", "最后一次更新或故障恢复后的收敛耗时");
    vec![
        run.measure("time-until-equal", name, Unit::Micros, convergence_time(run)),
        count("updates", "Updates", "更新次数", updates),
        count("largest-state", "Maximum state size (entries)", "最大状态条目数", largest),
        count("messages", "Messages sent", "发送的消息数", trace.messages.len()),
        count("entries-sent", "State entries and operations sent", "发送的状态项和操作数", sent),
    ]
}

/// The time from the last update, start or heal to the last state change, if the replicas then agree.
fn convergence_time(run: &Finished) -> Total {
    let Finished { trace, topology, .. } = *run;
    let mut states: Vec<Option<&State>> = vec![None; topology.nodes.len()];
    let mut newest = vec![0; topology.nodes.len()];
    let mut disturbed = Instant::START;
    let mut elapsed = Span::ZERO;
    for step in &trace.steps {
        let is_own =
            |record| trace.local(record).payload.get().is_some_and(|it: &Record| !matches!(it.cause, Cause::Merge));
        match step.kind {
            StepKind::Start | StepKind::Heal(_) => disturbed = step.at,
            StepKind::Durable(record) if is_own(record) => disturbed = step.at,
            _ => {}
        }
        let Some(Snapshot { state, history }) = durable_snapshot(trace, step, &mut newest[step.node.index()]) else {
            continue;
        };
        let state = (!history.updates().is_empty()).then_some(state);
        if std::mem::replace(&mut states[step.node.index()], state) != state {
            elapsed = step.at.since(disturbed);
        }
    }
    if states.windows(2).all(|pair| pair[0] == pair[1]) {
        Total::of(elapsed.as_micros())
    } else {
        run.duration(disturbed, None)
    }
}

/// The durable state that this step reveals; `newest` tracks the latest record. An unsynced write that survives a crash
/// is only revealed when it is sent.
fn durable_snapshot<'a>(trace: &'a Trace, step: &Step, newest: &mut u32) -> Option<&'a Snapshot> {
    match step.kind {
        StepKind::Durable(record) => {
            let record: &Record = trace.local(record).payload.get()?;
            *newest = record.number.max(*newest);
            (record.number == *newest).then_some(&record.snapshot)
        }
        StepKind::Send(message) => match trace.message(message).payload.get()? {
            Message::State(snapshot) => Some(snapshot),
            _ => None,
        },
        _ => None,
    }
}
