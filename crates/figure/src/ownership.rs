//! The one thing that colour follows in a run: its competing clients, or the numbered requests of its only client.
//!
//! A message or an event belongs to the request whose number it carries, or else to the client that has caused it.

use crate::ShownRun;
use faultline_protocol::card::Icon;
use faultline_sim::payload::{Subject, Tone};
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};

/// After so many owners, the colours repeat.
pub const COLOURS: usize = 5;

/// The colour of a client or a request, from 0 to [`COLOURS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Colour(pub u8);

impl Colour {
    pub fn nth(index: usize) -> Colour {
        Colour((index % COLOURS) as u8)
    }
}

#[derive(Clone, Debug, Default)]
pub struct Ownership {
    clients: Vec<NodeId>,
    /// For each request of the only client, its position and its first message. Empty unless other nodes use its number.
    requests: SortedMap<Subject, (usize, MessageIndex)>,
    events: Vec<Option<Colour>>,
    messages: Vec<Option<Colour>>,
}

/// A client, by its position, and the subject of the request that it has sent.
#[derive(Clone, Copy)]
struct Cause {
    client: usize,
    subject: Subject,
}

struct Causes {
    events: Vec<Option<Cause>>,
    messages: Vec<Option<Cause>>,
}

impl Ownership {
    /// `icons` has one for each node.
    pub fn of(run: &ShownRun, icons: &[Icon]) -> Ownership {
        let clients = clients(run, icons);
        let causes = Causes::of(run, &clients);
        let mut ownership = Ownership::default();
        if let [client] = clients[..] {
            ownership.requests = numbered_requests(run, client, &causes);
        }
        ownership.clients = clients;

        for (message, cause) in run.trace.messages.iter().zip(causes.messages) {
            ownership.messages.push(ownership.colour(message.name.subject, cause));
        }
        for (cause, event) in causes.events.into_iter().zip(0..) {
            let colour = match run.trace.event(event).kind {
                StepKind::Deliver(message) => ownership.of_message(message),
                _ => ownership.colour(Subject::NONE, cause),
            };
            ownership.events.push(colour);
        }
        ownership
    }

    fn colour(&self, subject: Subject, cause: Option<Cause>) -> Option<Colour> {
        if self.requests.is_empty() {
            return Some(Colour::nth(cause?.client));
        }
        self.of_request(subject).or_else(|| self.of_request(cause?.subject))
    }

    /// The clients that have colours of their own. A single one competes with nobody.
    pub fn competitors(&self) -> &[NodeId] {
        if self.clients.len() > 1 { &self.clients } else { &[] }
    }

    /// Whether there are several owners, and each has a colour to itself.
    pub(crate) fn tells_apart(&self) -> bool {
        (2..=COLOURS).contains(&self.clients.len().max(self.requests.len()))
    }

    pub fn of_node(&self, node: NodeId) -> Option<Colour> {
        self.competitors().iter().position(|client| *client == node).map(Colour::nth)
    }

    pub fn of_request(&self, subject: Subject) -> Option<Colour> {
        self.requests.get(&subject).map(|(position, _)| Colour::nth(*position))
    }

    pub fn of_message(&self, message: MessageIndex) -> Option<Colour> {
        *self.messages.get(message as usize)?
    }

    pub fn of_event(&self, event: EventIndex) -> Option<Colour> {
        *self.events.get(event as usize)?
    }

    /// The first message of each numbered request.
    pub(crate) fn requests(&self) -> impl Iterator<Item = MessageIndex> {
        self.requests.values().map(|(_, first)| *first)
    }
}

/// Several clients, or else several workers or proposers that compete, or else the only client.
fn clients(run: &ShownRun, icons: &[Icon]) -> Vec<NodeId> {
    let clients = with_icon(icons, Icon::Client);
    let coordinators = with_icon(icons, Icon::Coordinator);
    if clients.len() > 1 {
        return clients;
    }
    if clients.is_empty() && coordinators.len() > 1 {
        return coordinators;
    }

    // A program declares no roles. Its nodes compete if they take locks, or else if they make calls and serve none.
    if let Some(source) = run.scenario.protocol.source() {
        let takers = source.lock_takers(&run.scenario.values);
        if takers.len() > 1 {
            return takers;
        }

        let mut callers = with_icon(icons, Icon::Server);
        callers.retain(|node| only_calls(run, *node));
        if callers.len() > 1 || clients.is_empty() {
            return callers;
        }
    }
    clients
}

fn with_icon(icons: &[Icon], wanted: Icon) -> Vec<NodeId> {
    icons.iter().zip(0..=u8::MAX).filter(|(icon, _)| **icon == wanted).map(|(_, node)| NodeId(node)).collect()
}

fn only_calls(run: &ShownRun, node: NodeId) -> bool {
    let mut calls = false;
    for message in run.trace.messages.iter().filter(|message| message.payload.tone() == Tone::Request) {
        if message.name.to == node {
            return false;
        }
        calls |= message.name.from == node;
    }
    calls
}

/// A client's requests, if most of the messages that they cause between other nodes carry their numbers.
fn numbered_requests(run: &ShownRun, client: NodeId, causes: &Causes) -> SortedMap<Subject, (usize, MessageIndex)> {
    let mut requests = SortedMap::new();
    let mut carried = 0;
    let mut caused = 0;
    for ((message, cause), index) in run.trace.messages.iter().zip(&causes.messages).zip(0..) {
        let name = message.name;
        if name.subject == Subject::NONE || name.to == client {
            continue;
        }

        if name.from == client && !requests.contains_key(&name.subject) {
            requests.insert(name.subject, (requests.len(), index));
        } else if name.from != client
            && let Some(cause) = cause
        {
            caused += 1;
            carried += usize::from(cause.subject == name.subject);
        }
    }

    // A queue that is sent one request may deliver another.
    if carried > 0 && 2 * carried >= caused { requests } else { SortedMap::new() }
}

impl Causes {
    fn of(run: &ShownRun, clients: &[NodeId]) -> Causes {
        let trace = &run.trace;
        let position = |node: NodeId| clients.iter().position(|client| *client == node);
        let is_program = run.scenario.protocol.source().is_some();
        let mut causes = Causes { events: Vec::new(), messages: vec![None; trace.messages.len()] };
        let mut locals: Vec<Option<Cause>> = vec![None; trace.locals.len()];

        for event in 0..run.len() {
            let cause = match trace.event(event).kind {
                StepKind::Deliver(message) => causes.messages[message as usize],
                StepKind::Durable(local) | StepKind::Fire(local) => locals[local as usize],
                _ => None,
            };
            causes.events.push(cause);

            for step in trace.steps_of(event) {
                match step.kind {
                    StepKind::Send(message) => {
                        let name = trace.message(message).name;
                        let client = position(name.from).or(position(name.to));
                        causes.messages[message as usize] =
                            client.map(|client| Cause { client, subject: name.subject }).or(cause);
                    }
                    StepKind::Write(record) => locals[record as usize] = cause,
                    // A request may reset an election timer, but does not cause the election. A program's task that
                    // sleeps goes on with the same request.
                    StepKind::Set(timer) => {
                        let subject = trace.local(timer).name.subject;
                        let is_own = subject != Subject::NONE && cause.is_some_and(|cause| cause.subject == subject);
                        locals[timer as usize] = if is_program || is_own { cause } else { None };
                    }
                    _ => {}
                }
            }
        }
        causes
    }
}
