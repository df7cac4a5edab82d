//! Cost measures, computed from the trace in the same way for every strategy.

use super::message::{Message, Reply};
use faultline_check::measure::{Finished, Measure, Total, Unit};
use faultline_components::{redis, store};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

pub(super) fn measures(run: &Finished) -> Vec<Measure> {
    let trace = run.trace;
    let sent = |matches: fn(&Message) -> bool| {
        trace.messages.iter().filter(|message| message.payload.get().is_some_and(matches)).count() as u64
    };
    let requests = sent(|message| matches!(message, Message::Request(_)));
    let conflicts = sent(|message| matches!(message, Message::Reply { reply: Reply::InProgress, .. }));
    let to_provider = sent(|message| matches!(message, Message::Collect { .. }));
    let to_store = sent(|message| matches!(message, Message::Store(store::Message::Request { .. })));
    let to_redis = sent(|message| matches!(message, Message::Redis(redis::message::Message::Request { .. })));
    let commits = trace.steps.iter().filter(|step| matches!(step.kind, StepKind::Write(_))).count() as u64;
    let count = |id, en, zh, value| run.measure(id, Text::new(en, zh), Unit::Count, Total::of(value));
    vec![
        run.measure(
            "answer-time",
            Text::new("Time to final response", "最终响应耗时"),
            Unit::Micros,
            final_response(run),
        ),
        count("requests", "Requests sent", "发出的请求数", requests),
        count("conflicts", "“In progress” responses (409)", "“处理中”（409）的次数", conflicts),
        count("store-calls", "Storage round trips", "访问存储的次数", to_store + to_redis),
        count("commits", "Transactions committed", "提交的事务数", commits),
        count("provider-calls", "Calls to the provider", "调用支付渠道的次数", to_provider),
    ]
}

/// The time from the first request until every client has a terminal response. An awaited response is recognised by the timeout it cancels.
fn final_response(run: &Finished) -> Total {
    let trace = run.trace;
    let mut responses: SortedMap<NodeId, Option<Instant>> = SortedMap::new();
    let mut first_request = None;
    for (index, step) in trace.steps.iter().enumerate() {
        let (StepKind::Send(message) | StepKind::Deliver(message)) = step.kind else { continue };
        let is_awaited = trace.steps.get(index + 1).is_some_and(|next| matches!(next.kind, StepKind::Cancel(_)));
        let response = match (step.kind, trace.message(message).payload.get()) {
            (StepKind::Send(_), Some(Message::Request(_))) => None,
            (StepKind::Deliver(_), Some(Message::Reply { reply, .. })) if is_awaited => {
                (!matches!(reply, Reply::InProgress | Reply::Failed)).then_some(step.at)
            }
            _ => continue,
        };
        first_request.get_or_insert(step.at);
        responses.insert(step.node, response);
    }
    Total::longest(responses.values().filter_map(|response| Some(run.duration(first_request?, *response))))
}
