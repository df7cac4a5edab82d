//! The client history, checked against a write-once register.

use super::message::{Message, Timer};
use super::rules::Value;
use super::settings::Settings;
use faultline_check::linearizable;
use faultline_components::consensus::history::{TITLE, client, explained};
use faultline_components::consensus::requests::{Asked, recorded, steps_until};
use faultline_components::consensus::write_once::WriteOnce;
use faultline_protocol::prelude::*;
use faultline_sim::trace::{Step, Trace};
use std::marker::PhantomData;

type Call = linearizable::Call<Value, Value>;

/// The empty register's value.
const NOTHING: &str = "nil";

/// The value requested in this step. Every round repeats the request.
pub fn requested_in(step: Step, trace: &Trace) -> Option<Value> {
    let StepKind::Fire(timer) = step.kind else { return None };
    (trace.local(timer).payload.get() == Some(&Timer::NewRound)).then(|| Value::wanted_of(step.node.0 + 1))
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
pub fn requests(trace: &Trace, steps: usize) -> Vec<Asked<Value, Value>> {
    let mut requests: Vec<Asked<Value, Value>> = Vec::new();
    for (index, step) in (0..).zip(&trace.steps[..steps]) {
        let open = requests.iter_mut().find(|asked| asked.client == step.node && asked.answer.is_none());
        if let Some(open) = open {
            open.answer = returned_in(*step, trace).map(|value| (index, value));
        } else if let Some(call) = requested_in(*step, trace) {
            requests.push(Asked { client: step.node, call, called: index, answer: None });
        }
    }
    requests
}

/// The history up to this moment.
pub fn history(moment: &Moment, settings: &Settings) -> History {
    let history = recorded(requests(moment.trace, steps_until(moment)));
    let holds = |value: Option<Value>| value.map_or(NOTHING.to_owned(), |value| value.to_string());
    let why_not = |place| contradiction(history.calls(), place, moment);
    History {
        title: TITLE,
        clients: (0..settings.proposers).map(NodeId).collect(),
        initially: holds(None),
        operations: history.calls().iter().map(operation).collect(),
        explained: explained(&WriteOnce(PhantomData), &history, holds, why_not),
    }
}

fn operation(call: &Call) -> Operation {
    let wanted = call.call;
    Operation {
        client: client(call),
        called: call.called as u32,
        answered: call.answer.map(|_| call.returned as u32),
        changes: true,
        says: match call.answer {
            Some(told) => say!("propose {wanted} → {told}", "提议 {wanted} → {told}"),
            None => say!("propose {wanted}", "提议 {wanted}"),
        },
        value: call.answer.unwrap_or(wanted).to_string(),
    }
}

/// Why a response is not linearizable: an earlier response differs, or the value was never proposed.
fn contradiction(calls: &[Call], place: usize, moment: &Moment) -> Contradiction {
    let wrong = &calls[place];
    let (me, told) = (moment.display_name(client(wrong)), wrong.answer.unwrap_or(wrong.call));
    let before = (0..).zip(calls).filter(|(_, call)| call.returned < wrong.returned);
    let first = before.filter_map(|(place, call)| Some((call.returned, place, client(call), call.answer?))).min();
    let says = match first {
        Some((.., other, value)) => {
            let who = moment.display_name(other);
            say!(
                "{me} returned {told} after {who} had returned {value}.",
                "{who:#}已经返回 {value}，{me:#}之后却返回 {told}。"
            )
        }
        None => say!("{me} returned {told}, which no client proposed.", "{me:#}返回了 {told}，但没有客户端提议过它。"),
    };
    Contradiction {
        operation: place as u32,
        excluded_by: first.map(|(_, place, ..)| place).into_iter().collect(),
        says,
        possible: first.map(|(.., value)| say!("could only be {value}", "只可能是 {value}")),
    }
}
