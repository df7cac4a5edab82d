//! The client history, checked against a write-once register.

use super::message::{Message, Timer};
use super::proposer::Record;
use super::rules::Value;
use super::settings::Settings;
use faultline_check::linearizable;
use faultline_components::consensus::history::{TITLE, client, explained};
use faultline_components::consensus::requests::{TrackedRequest, recorded, steps_until};
use faultline_components::consensus::write_once::WriteOnce;
use faultline_protocol::prelude::*;
use faultline_sim::trace::{Step, Trace};
use std::marker::PhantomData;

type Call = linearizable::Call<Value, Value>;

/// The empty register's value.
const NIL: &str = "nil";

/// The value requested in this step. Every round repeats the request.
pub fn requested_in(step: Step, trace: &Trace) -> Option<Value> {
    let starts_round = match step.kind {
        StepKind::Fire(timer) => trace.local(timer).payload.get() == Some(&Timer::NewRound),
        // An operation starts a round without a timer.
        StepKind::Write(record) => trace.local(record).payload.get::<Record>().is_some(),
        _ => false,
    };
    starts_round.then(|| Value::wanted_of(step.node.0 + 1))
}

/// The value announced in this step, which is also the response to the client.
pub fn returned_in(step: Step, trace: &Trace) -> Option<Value> {
    let StepKind::Send(message) = step.kind else { return None };
    match trace.message(message).payload.get()? {
        Message::Chosen { value, .. } => Some(*value),
        _ => None,
    }
}

/// The requests within the first `steps` steps. A restarted proposer repeats a completed request.
pub fn requests(trace: &Trace, steps: usize) -> Vec<TrackedRequest<Value, Value>> {
    let mut requests: Vec<TrackedRequest<Value, Value>> = Vec::new();
    for (index, step) in (0..).zip(&trace.steps[..steps]) {
        let open = requests.iter_mut().find(|request| request.client == step.node && request.response.is_none());
        if let Some(open) = open {
            open.response = returned_in(*step, trace).map(|value| (index, value));
        } else if let Some(call) = requested_in(*step, trace) {
            requests.push(TrackedRequest { client: step.node, call, called: index, response: None });
        }
    }
    requests
}

/// The history up to this moment.
pub fn history(context: &EventContext, settings: &Settings) -> History {
    let history = recorded(requests(context.trace, steps_until(context)));
    let holds = |value: Option<Value>| value.map_or(NIL.to_owned(), |value| value.to_string());
    let explain = |index| contradiction(history.calls(), index, context);
    History {
        title: TITLE,
        clients: (0..settings.proposers).map(NodeId).collect(),
        initially: holds(None),
        operations: history.calls().iter().map(operation).collect(),
        explained: explained(&WriteOnce(PhantomData), &history, holds, explain),
    }
}

fn operation(call: &Call) -> Operation {
    let proposed = call.call;
    Operation {
        client: client(call),
        called: call.called as u32,
        answered: call.response.map(|_| call.returned as u32),
        changes: true,
        text: match call.response {
            Some(returned) => say!("propose {proposed} → {returned}", "提议 {proposed} → {returned}"),
            None => say!("propose {proposed}", "提议 {proposed}"),
        },
        value: call.response.unwrap_or(proposed).to_string(),
    }
}

/// Why a response is not linearizable: an earlier response differs, or the value was never proposed.
fn contradiction(calls: &[Call], index: usize, context: &EventContext) -> Contradiction {
    let wrong = &calls[index];
    let me = context.display_name(client(wrong));
    let returned = wrong.response.unwrap_or(wrong.call);
    let before = (0..).zip(calls).filter(|(_, call)| call.returned < wrong.returned);
    let first = before.filter_map(|(index, call)| Some((call.returned, index, client(call), call.response?))).min();
    let text = match first {
        Some((.., other, value)) => {
            let other_name = context.display_name(other);
            say!(
                "{me} returned {returned} after {other_name} had returned {value}.",
                "{other_name:#}已经返回 {value}，此后{me:#}却返回 {returned}。"
            )
        }
        None => say!(
            "{me} returned {returned}, which no client proposed.",
            "{me:#}返回了 {returned}，但没有任何客户端提议过这个值。"
        ),
    };
    Contradiction {
        operation: index as u32,
        excluded_by: first.map(|(_, index, ..)| index).into_iter().collect(),
        text,
        possible: first.map(|(.., value)| say!("could only be {value}", "只可能是 {value}")),
    }
}
