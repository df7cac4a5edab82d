//! Client requests extracted from a trace, the input of both histories and measures.

use super::client::{ClientMessages, Response};
use faultline_check::linearizable::{self, Call, CounterCall, SequentialSpecification};
use faultline_protocol::prelude::*;
use faultline_sim::name::MessageName;
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::{StepIndex, Trace};

/// A request, from its first attempt at any server to its first response.
#[derive(Clone, Copy, Debug)]
pub struct TrackedRequest<C, A> {
    pub client: NodeId,
    pub call: C,
    pub called: StepIndex,
    /// The response.
    pub response: Option<(StepIndex, A)>,
}

impl<C, A: Copy> TrackedRequest<C, A> {
    /// When it was invoked, and when it completed or the run ended.
    pub fn times(&self, trace: &Trace) -> (Instant, Instant) {
        let at = |step: StepIndex| trace.steps[step as usize].at;
        (at(self.called), self.response.map_or(trace.end(), |(step, _)| at(step)))
    }
}

/// The number of steps up to and including this moment.
pub fn steps_until(context: &EventContext) -> usize {
    context.trace.events[context.event as usize] as usize + context.trace.steps_of(context.event).len()
}

/// Converts requests to a history for the linearizability checker.
pub fn recorded<S: SequentialSpecification>(
    requests: Vec<TrackedRequest<S::Call, S::Answer>>,
) -> linearizable::History<S> {
    let call = |TrackedRequest { client, call, called, response }: TrackedRequest<S::Call, S::Answer>| Call {
        process: client.0.into(),
        call,
        called: called.into(),
        returned: response.as_ref().map_or(u64::MAX, |(step, _)| (*step).into()),
        response: response.map(|(_, response)| response),
    };
    linearizable::History::of(requests.into_iter().map(call).collect())
}

/// The requests that clients of `M` made in the first `steps` steps.
pub fn requests<M: ClientMessages>(trace: &Trace, steps: usize) -> Vec<TrackedRequest<CounterCall, u32>> {
    let [adds, reads] = [false, true].map(|reads| M::send_request(0, reads).kind());
    let mut requests: Vec<TrackedRequest<CounterCall, u32>> = Vec::new();
    // Each client's latest request: its serial number and its index in `requests`.
    let mut last: SortedMap<NodeId, (Subject, usize)> = SortedMap::new();
    // A restarted client repeats its commands, which count once. Its reads are new requests.
    let mut commands: SortedMap<(NodeId, Subject), usize> = SortedMap::new();
    for (index, step) in (0..).zip(&trace.steps[..steps]) {
        let client = step.node;
        let position_of =
            |subject| last.get(&client).filter(|(last, _)| *last == subject).map(|(_, position)| *position);
        match step.kind {
            StepKind::Start => _ = last.remove(&client),
            StepKind::Send(message) => {
                let MessageName { kind, subject, .. } = trace.message(message).name;
                if ![adds, reads].contains(&kind) || position_of(subject).is_some() {
                    continue;
                }
                let (call, position) = if kind == adds {
                    (CounterCall::Add, *commands.entry((client, subject)).or_insert(requests.len()))
                } else {
                    (CounterCall::Read, requests.len())
                };
                if position == requests.len() {
                    requests.push(TrackedRequest { client, call, called: index, response: None });
                }
                last.insert(client, (subject, position));
            }
            StepKind::Deliver(message) => {
                let message = trace.message(message);
                if let Some(Response::Value { value, .. }) = message.payload.get().and_then(M::answer)
                    && let Some(position) = position_of(message.name.subject)
                {
                    requests[position].response.get_or_insert((index, value));
                }
            }
            _ => {}
        }
    }
    requests
}
