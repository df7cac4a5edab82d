//! Cost measures, computed from the trace in the same way for every strategy.

use super::message::{Message, Reply};
use faultline_check::measure::{Measure, Total, Unit};
use faultline_components::{redis, store};
use faultline_protocol::prelude::*;
use faultline_sim::trace::{Ending, Trace};

pub(super) fn measures(trace: &Trace, ending: Ending) -> Vec<Measure> {
    let sent = |matches: fn(&Message) -> bool| {
        trace.messages.iter().filter(|message| message.payload.get().is_some_and(matches)).count() as u64
    };
    let requests = sent(|message| matches!(message, Message::Request(_)));
    let conflicts = sent(|message| matches!(message, Message::Reply { reply: Reply::InProgress, .. }));
    let to_provider = sent(|message| matches!(message, Message::Collect { .. }));
    let to_store = sent(|message| matches!(message, Message::Store(store::Message::Ask { .. })));
    let to_redis = sent(|message| matches!(message, Message::Redis(redis::message::Message::Ask { .. })));
    let commits = trace.steps.iter().filter(|step| matches!(step.kind, StepKind::Write(_))).count() as u64;
    let count = |id, en, zh, value| Measure::of(id, Text::new(en, zh), Unit::Count, Total::of(value), ending);
    let response_time = Total { value: final_response(trace).map(Instant::as_micros), goes_on: false };
    vec![
        Measure::of(
            "answer-time",
            Text::new("Time to final response", "最终响应耗时"),
            Unit::Micros,
            response_time,
            ending,
        ),
        count("requests", "Requests sent", "发出的请求数", requests),
        count("conflicts", "“In progress” responses (409)", "“处理中”（409）的次数", conflicts),
        count("store-calls", "Storage round trips", "访问存储的次数", to_store + to_redis),
        count("commits", "Transactions committed", "提交的事务数", commits),
        count("provider-calls", "Calls to the provider", "调用支付渠道的次数", to_provider),
    ]
}

/// The time of the last terminal response. An awaited response is recognised by the timeout it cancels.
fn final_response(trace: &Trace) -> Option<Instant> {
    trace.steps.windows(2).rev().find_map(|pair| {
        let (StepKind::Deliver(message), StepKind::Cancel(_)) = (pair[0].kind, pair[1].kind) else { return None };
        let Message::Reply { reply, .. } = trace.message(message).payload.get()? else { return None };
        (!matches!(reply, Reply::InProgress | Reply::Failed | Reply::NotFound)).then_some(pair[0].at)
    })
}
