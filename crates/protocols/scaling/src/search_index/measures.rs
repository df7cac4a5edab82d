//! Measures computed from the trace, the same for every strategy.

use super::message::{Message, Reply, Request, Timer};
use super::settings::DATABASE;
use faultline_check::measure::{Finished, Measure, Total, Unit};
use faultline_protocol::prelude::*;

pub(super) fn measures(run: &Finished) -> Vec<Measure> {
    let trace = run.trace;
    let sent = |matches: fn(&Message) -> bool| {
        trace.messages.iter().filter(|message| message.payload.get().is_some_and(matches)).count()
    };
    let writes = sent(|message| matches!(message, Message::Request { request: Request::Write { .. }, .. }));
    let conflicts = sent(|message| matches!(message, Message::Reply { reply: Reply::Conflict, .. }));
    let forced =
        sent(|message| matches!(message, Message::Reply { reply: Reply::Written { forced_refresh: true, .. }, .. }));
    let periodic = trace.steps.iter().filter(|step| match step.kind {
        StepKind::Fire(timer) => matches!(trace.local(timer).payload.get(), Some(Timer::Refresh)),
        _ => false,
    });
    let commits = trace.steps.iter().filter(|step| step.node == DATABASE && matches!(step.kind, StepKind::Write(_)));
    let count = |id, en, zh, value: usize| run.measure(id, Text::new(en, zh), Unit::Count, Total::of(value as u64));
    vec![
        count("commits", "Transactions committed", "提交的事务数", commits.count()),
        count("index-writes", "Writes sent to the index", "发给索引的写请求数", writes),
        count("conflicts", "Version conflicts (409)", "版本冲突（409）的次数", conflicts),
        count("segments", "Segments created by refreshes", "刷新生成的段数", forced + periodic.count()),
    ]
}
