//! Client requests and their outcomes, extracted from a trace.

use super::{CarriesRegister, Message, Session, Timer, Verb};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::{Step, Trace};

/// The outcome of a request, as its client sees it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Reply {
    Found(Vec<u32>),
    Done,
    Refused,
    Error,
    TimedOut,
}

impl Reply {
    pub(super) fn of<S: Session>(message: &Message<S>) -> Option<Reply> {
        match message {
            Message::Request { .. } => None,
            Message::Value { values, .. } => Some(Reply::Found(values.clone())),
            Message::Done { .. } => Some(Reply::Done),
            Message::Refused { .. } => Some(Reply::Refused),
            Message::Error { .. } => Some(Reply::Error),
        }
    }

    /// Whether the request succeeded.
    pub fn is_response(&self) -> bool {
        matches!(self, Reply::Found(_) | Reply::Done)
    }
}

/// The result of a read, formatted for display: `nil`, `1`, `1, 2`.
pub fn listed(values: &[u32]) -> Text {
    let values: Vec<String> = values.iter().map(u32::to_string).collect();
    if values.is_empty() {
        Text::same("nil")
    } else {
        Text { en: values.join(", ").into(), zh: values.join("、").into() }
    }
}

/// A step, interpreted as an event of the client history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// The node starts or restarts. A client's pending request is abandoned.
    Started,
    Called(Verb),
    Ended(Verb, Reply),
}

/// Each client's pending request.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Open(SortedMap<NodeId, (Subject, Verb)>);

impl Open {
    /// Processes the next step.
    pub fn see<M: CarriesRegister>(&mut self, step: Step, trace: &Trace) -> Option<Event> {
        let carried = |index| trace.message(index).payload.get::<M>()?.carried();
        let reply = match step.kind {
            StepKind::Start => {
                self.0.remove(&step.node);
                return Some(Event::Started);
            }
            StepKind::Send(index) => {
                let Message::Request { number, verb, .. } = carried(index)? else { return None };
                self.0.insert(step.node, (Subject(*number), *verb));
                return Some(Event::Called(*verb));
            }
            StepKind::Deliver(index) => {
                let (awaited, _) = self.0.get(&step.node)?;
                Reply::of(carried(index).filter(|message| message.subject() == *awaited)?)?
            }
            StepKind::Fire(timer) if matches!(trace.local(timer).payload.get(), Some(Timer::Timeout)) => {
                Reply::TimedOut
            }
            _ => return None,
        };
        self.0.remove(&step.node).map(|(_, verb)| Event::Ended(verb, reply))
    }
}

/// The events in a prefix of a run's steps.
pub fn events<M: CarriesRegister>(steps: &[Step], trace: &Trace) -> Vec<(Step, Event)> {
    let mut open = Open::default();
    steps.iter().filter_map(|step| Some((*step, open.see::<M>(*step, trace)?))).collect()
}

/// A request with its invocation and completion times.
#[derive(Clone, Debug)]
pub struct Call {
    pub client: NodeId,
    pub verb: Verb,
    pub called: Instant,
    /// `None` if it is still pending, or its client has crashed.
    pub ended: Option<(Instant, Reply)>,
}

impl Call {
    /// The completion time, if the request succeeded.
    pub fn answered(&self) -> Option<Instant> {
        self.ended.as_ref().filter(|(_, reply)| reply.is_response()).map(|(at, _)| *at)
    }
}

/// All requests of a run, in invocation order.
pub fn calls<M: CarriesRegister>(trace: &Trace) -> Vec<Call> {
    let mut calls: Vec<Call> = Vec::new();
    for (Step { at, node, .. }, event) in events::<M>(&trace.steps, trace) {
        match event {
            Event::Started => {}
            Event::Called(verb) => calls.push(Call { client: node, verb, called: at, ended: None }),
            Event::Ended(_, reply) => {
                if let Some(call) = calls.iter_mut().rfind(|call| call.client == node) {
                    call.ended = Some((at, reply));
                }
            }
        }
    }
    calls
}
