//! What is in progress after an event, beyond the nodes' state in its scene.

use super::active_faults;
use super::captions::{Caption, Captions};
use super::controls::Controls;
use super::timers::{Countdown, Timers};
use crate::ShownRun;
use crate::composition::Try;
use crate::story::term;
use faultline_protocol::card::MessageLabel;
use faultline_scenario::Scenario;
use faultline_scenario::replay::Replay;
use faultline_sim::fault::Fault;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, Loss, Message, MessageIndex, NodeId, Step, StepKind};

/// After a seek, captions come from this many events. That bounds the work, however long the run is.
const EVENTS_BEHIND: EventIndex = 96;
/// Only the latest messages in flight are listed.
const FLIGHTS_MAX: usize = 256;

/// A message in flight, or one that stays in the picture because it explains a try's result.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Flight {
    pub message: MessageIndex,
    pub label: MessageLabel,
    pub sent: Instant,
    /// When it is delivered or lost, unless that is after the end of the run.
    pub ends: Option<Instant>,
    pub loss: Option<Loss>,
    /// `None` while it is in flight.
    pub arrival: Option<Arrival>,
}

/// What has become of a message at its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    Delivered,
    /// The receiver has responded with an error at once.
    Rejected,
}

impl Flight {
    /// The latest message of this name that has been delivered by an event.
    pub(super) fn kept(run: &ShownRun, name: &[String; 3], event: EventIndex) -> Option<Flight> {
        let (trace, topology) = (&run.trace, &run.topology);
        let (message, delivery) = (0..=event).rev().find_map(|event| {
            let StepKind::Deliver(message) = trace.event(event).kind else { return None };
            let own = trace.message(message).name;
            ([topology.name(own.from), own.kind, topology.name(own.to)] == *name).then_some((message, event))
        })?;

        let sent = Observer::default().moment(run, trace.event_of(trace.message(message).sent));
        let mut flight = sent.flights.into_iter().find(|flight| flight.message == message)?;
        flight.label.is_routine = false;

        let is_rejection = |step: &Step| {
            let StepKind::Send(response) = step.kind else { return false };
            let response = trace.message(response);
            response.name.to == trace.message(message).name.from && run.scenario.protocol.is_error(response)
        };
        let is_rejected = trace.steps_of(delivery).iter().any(is_rejection);
        let arrival = if is_rejected { Arrival::Rejected } else { Arrival::Delivered };
        Some(Flight { ends: Some(trace.event(delivery).at), loss: None, arrival: Some(arrival), ..flight })
    }
}

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Moment {
    pub flights: Vec<Flight>,
    /// One for each node.
    pub countdowns: Vec<Option<Countdown>>,
    /// The groups of each partition, and whether it blocks only what the first group sends.
    pub partitions: Vec<(Vec<Vec<NodeId>>, bool)>,
    /// The oldest first.
    pub captions: Vec<Caption>,
}

impl Moment {
    /// Leaves out the messages that a try does without, and their responses, unless a fault hits them.
    pub fn trim_for(&mut self, run: &ShownRun, script: &Try) {
        let trace = &run.trace;
        let is_listed = |message| script.without.iter().any(|kind| kind == trace.message(message).name.kind);
        self.flights.retain(|flight| {
            let Message { name, sent, .. } = trace.message(flight.message);
            let is_response = match trace.event(trace.event_of(*sent)).kind {
                StepKind::Deliver(request) => is_listed(request) && trace.message(request).name.from == name.to,
                _ => false,
            };
            let is_hit = run.scenario.faults.iter().any(|fault| fault.message() == Some(*name));
            is_hit || !(is_listed(flight.message) || is_response)
        });
    }

    /// Without the messages to and from these nodes.
    #[must_use]
    pub fn without(&self, run: &ShownRun, nodes: &[NodeId]) -> Moment {
        let mut moment = self.clone();
        moment.flights.retain(|flight| {
            let name = run.trace.message(flight.message).name;
            !nodes.contains(&name.from) && !nodes.contains(&name.to)
        });
        moment
    }
}

/// Follows the playhead through one run. Moving forward costs only the events in between.
#[derive(Default)]
pub struct Observer {
    /// The first event that it has not seen.
    next: EventIndex,
    replay: Replay,
    timers: Timers,
    captions: Captions,
    /// The messages that may still be in flight. A label depends on the sender's state, so it is kept from then.
    sent: Vec<(MessageIndex, Option<MessageLabel>)>,
}

impl Observer {
    pub fn moment(&mut self, run: &ShownRun, event: EventIndex) -> Moment {
        self.advance(run, event);

        let nodes = (0..run.topology.nodes.len() as u8).map(NodeId);
        let partitions = active_faults(run, event).filter_map(|(_, fault, _)| match fault {
            Fault::Partition { groups, one_way, .. } => Some((groups.clone(), *one_way)),
            _ => None,
        });
        Moment {
            flights: self.sent.iter().map(|(message, label)| flight(run, event, *message, label.clone())).collect(),
            countdowns: nodes.map(|node| self.timers.countdown(run, event, node)).collect(),
            partitions: partitions.collect(),
            captions: self.captions.latest.clone(),
        }
    }

    pub fn controls<'a>(&'a mut self, run: &'a ShownRun, event: EventIndex) -> Controls<'a> {
        self.advance(run, event);
        Controls { run, event, driver: self.replay.driver() }
    }

    fn advance(&mut self, run: &ShownRun, event: EventIndex) {
        if event + 1 < self.next {
            *self = Observer::default();
        }
        self.timers.advance(run, event);
        self.track_messages(run, event);

        let first = self.next.max(event.saturating_sub(EVENTS_BEHIND));
        if first > self.next {
            let trace = &run.trace;
            let mut senders: Vec<_> = self.sent.iter().map(|(it, _)| trace.event_of(trace.message(*it).sent)).collect();
            senders.retain(|sender| (self.next..first).contains(sender));
            senders.dedup();
            for sender in senders {
                self.captions.skip();
                self.observe(run, sender);
            }
            self.captions.skip();
        }

        for event in first..=event {
            self.observe(run, event);
        }
        self.next = event + 1;
    }

    fn track_messages(&mut self, run: &ShownRun, event: EventIndex) {
        let sent_by = |event| run.trace.messages.partition_point(|it| it.sent < run.end_of(event)) as MessageIndex;
        let is_in_flight =
            |it: &MessageIndex| run.trace.message(*it).ends.last().is_none_or(|end| *end >= run.end_of(event));
        let new = self.next.checked_sub(1).map_or(0, sent_by)..sent_by(event);

        self.sent.retain(|(message, _)| is_in_flight(message));
        self.sent.extend(new.filter(is_in_flight).map(|message| (message, None)));
        self.sent.drain(..self.sent.len().saturating_sub(FLIGHTS_MAX));
    }

    fn observe(&mut self, run: &ShownRun, event: EventIndex) {
        let Scenario { protocol, values, .. } = &run.scenario;
        run.inspect(&mut self.replay, event, |context, world| {
            let mut sends_news = false;
            for effect in context.effects() {
                let StepKind::Send(message) = effect.kind else { continue };
                let label = protocol.label(run.trace.message(message), context, values);
                sends_news |= label.as_ref().is_none_or(|label| !label.is_routine);
                if let Some((_, slot)) = self.sent.iter_mut().find(|(known, _)| *known == message) {
                    *slot = label;
                }
            }
            self.captions.observe(run, context, protocol.cards(context, world, values), sends_news);
        });
    }
}

fn flight(run: &ShownRun, event: EventIndex, message: MessageIndex, label: Option<MessageLabel>) -> Flight {
    let steps = &run.trace.steps;
    let Message { name, sent, ends, .. } = run.trace.message(message);
    let end = ends.iter().find(|end| **end >= run.end_of(event)).map(|end| steps[*end as usize]);
    Flight {
        message,
        label: label.unwrap_or_else(|| MessageLabel::of(term(run, name.kind))),
        sent: steps[*sent as usize].at,
        ends: end.map(|end| end.at),
        loss: end.and_then(|end| if let StepKind::Lose(_, loss) = end.kind { Some(loss) } else { None }),
        arrival: None,
    }
}
