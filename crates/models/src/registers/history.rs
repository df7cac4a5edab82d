//! The client history: each client's operations, each with the number of operations that every other client had
//! completed when it was invoked.

use super::{CHOSEN, INITIAL, Message, OBSERVED, Observer, Payload};
use faultline_check::linearizable::{History, Linearizability, Register, RegisterAnswer, RegisterCall, check};
use faultline_sim::payload::Named;
use faultline_sim::trace::NodeId;
use serde::Serialize;

/// The linearizability checker's budget, ample for a few operations.
const CONFIGURATIONS_MAX: u64 = 10_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
enum Operation {
    Write(char),
    Read,
}

#[derive(Clone, Debug, Serialize)]
struct Called {
    operation: Operation,
    /// For each client, the number of operations completed at invocation.
    before: Vec<u8>,
    /// A read's result; a write has none.
    response: Option<char>,
}

/// An envelope's client-visible message.
#[derive(Clone, Copy)]
enum ClientEvent {
    Call(Operation),
    Response(char),
}

/// The operations of all clients, with their real-time order.
#[derive(Clone, Serialize)]
pub(super) struct Clients {
    /// The clients' nodes come after those of the servers.
    servers: u8,
    operations: Vec<Vec<Called>>,
    /// For each client, the number of completed operations: all, or all but the last.
    answered: Vec<u8>,
    #[serde(skip)]
    read: fn(&dyn Payload) -> Option<ClientEvent>,
}

fn client_event<I: Named>(payload: &dyn Payload) -> Option<ClientEvent> {
    match payload.get::<Message<I>>()? {
        Message::Put(_, value) => Some(ClientEvent::Call(Operation::Write(*value))),
        Message::Get(_) => Some(ClientEvent::Call(Operation::Read)),
        Message::PutOk(_) => Some(ClientEvent::Response(INITIAL)),
        Message::GetOk(_, value) => Some(ClientEvent::Response(*value)),
        Message::Internal(_) => None,
    }
}

impl Clients {
    pub fn new<I: Named>(servers: u8, clients: usize) -> Clients {
        Clients { servers, operations: vec![Vec::new(); clients], answered: vec![0; clients], read: client_event::<I> }
    }

    /// A total order of invocations and responses that respects real-time order.
    fn history(&self) -> History<Register<char>> {
        let mut history = History::default();
        let clients = self.operations.len();
        let mut called = vec![0; clients];
        let mut answered = vec![0u8; clients];
        let total: usize = self.operations.iter().map(Vec::len).sum();
        let responses: usize = self.answered.iter().map(|count| usize::from(*count)).sum();
        for _ in 0..total + responses {
            // Invocations first: one is ready once every operation that preceded it has completed.
            let can_call = |client: &usize| {
                let next = self.operations[*client].get(called[*client]);
                called[*client] == usize::from(answered[*client])
                    && next.is_some_and(|next| next.before.iter().zip(&answered).all(|(before, now)| before <= now))
            };
            if let Some(client) = (0..clients).find(can_call) {
                let call = match self.operations[client][called[client]].operation {
                    Operation::Write(value) => RegisterCall::Write(Some(value)),
                    Operation::Read => RegisterCall::Read,
                };
                called[client] += 1;
                // Cannot fail: the client has no pending operation.
                let _ = history.call(client as u64, call);
                continue;
            }
            // Otherwise, a response that precedes every remaining invocation.
            let can_respond = |client: &usize| {
                let mut others = (0..clients).filter(|other| other != client);
                answered[*client] < self.answered[*client]
                    && called[*client] > usize::from(answered[*client])
                    && others.all(|other| {
                        let next = self.operations[other].get(called[other]);
                        next.is_none_or(|next| next.before[*client] > answered[*client])
                    })
            };
            if let Some(client) = (0..clients).find(can_respond) {
                let Called { operation, response, .. } = &self.operations[client][usize::from(answered[client])];
                let response = match operation {
                    Operation::Write(_) => RegisterAnswer::Done,
                    Operation::Read => RegisterAnswer::Holds(*response),
                };
                answered[client] += 1;
                let _ = history.respond(client as u64, response);
            }
        }
        history
    }
}

impl Observer for Clients {
    fn marks(&self, payload: &dyn Payload) -> u8 {
        match (self.read)(payload) {
            Some(ClientEvent::Response(value)) if value != INITIAL => OBSERVED | CHOSEN,
            Some(_) => OBSERVED,
            None => 0,
        }
    }

    /// A response counts only if its operation is pending.
    fn delivered(&mut self, _from: NodeId, to: NodeId, payload: &dyn Payload) {
        let Some(client) = to.0.checked_sub(self.servers).map(usize::from) else { return };
        if let Some(ClientEvent::Response(value)) = (self.read)(payload)
            && self.operations[client].len() > usize::from(self.answered[client])
            && let Some(last) = self.operations[client].last_mut()
        {
            last.response = Some(value);
            self.answered[client] += 1;
        }
    }

    fn sent(&mut self, from: NodeId, _to: NodeId, payload: &dyn Payload) {
        let Some(client) = from.0.checked_sub(self.servers).map(usize::from) else { return };
        if let Some(ClientEvent::Call(operation)) = (self.read)(payload) {
            let mut before = self.answered.clone();
            // A client's own operations are already ordered.
            before[client] = 0;
            self.operations[client].push(Called { operation, before, response: None });
        }
    }

    fn is_well(&self) -> bool {
        let register = Register { initial: Some(INITIAL) };
        let verdict = check(&register, &self.history(), CONFIGURATIONS_MAX).verdict;
        matches!(verdict, Linearizability::Linearizable(_))
    }
}
