//! The rules of Paxos as pure functions, shared by the roles and the monitors and tested against published tables.

pub use faultline_components::consensus::Number;

use faultline_protocol::prelude::*;
use faultline_sim::renaming;
use faultline_sim::sorted::{SortedMap, SortedSet};
use std::fmt;

/// A value. Each proposer's client requests a different one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Value {
    X,
    Y,
    Z,
    /// The result of disk corruption, which is never proposed.
    Garbled,
}

impl Value {
    /// The value that this proposer's client requests.
    pub fn wanted_of(proposer: u8) -> Value {
        match proposer {
            1 => Value::X,
            2 => Value::Y,
            _ => Value::Z,
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Value::X => "X",
            Value::Y => "Y",
            Value::Z => "Z",
            Value::Garbled => "G",
        })
    }
}

/// A proposal number and its value. A number never has two values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Proposal {
    pub number: Number,
    pub value: Value,
}

/// An acceptor's durable state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct AcceptorState {
    /// The highest number promised.
    pub promised: Option<Number>,
    /// The highest-numbered proposal accepted.
    pub accepted: Option<Proposal>,
}

impl AcceptorState {
    /// Phase 1b: the state after promising `number`, or the higher promise that forbids it.
    pub fn promise(self, number: Number) -> Result<AcceptorState, Number> {
        match self.promised {
            Some(promised) if promised > number => Err(promised),
            _ => Ok(AcceptorState { promised: Some(number), ..self }),
        }
    }

    /// Phase 2b: the state after accepting `proposal`. No earlier Prepare is needed: accepting is also a promise.
    pub fn accept(self, proposal: Proposal) -> Result<AcceptorState, Number> {
        let kept = self.promise(proposal.number)?;
        Ok(AcceptorState { accepted: Some(proposal), ..kept })
    }
}

/// Phase 2a: the highest-numbered reported value, because it may be chosen, or `own` if none is reported.
pub fn value_to_propose(reported: impl IntoIterator<Item = Option<Proposal>>, own: Value) -> Value {
    reported.into_iter().flatten().max_by_key(|proposal| proposal.number).map_or(own, |highest| highest.value)
}

/// Every acceptance in a run, including those that a disk later lost: a value stays chosen even if no node knows.
#[derive(Clone, Debug, Default, Serialize)]
pub struct AcceptanceLog(SortedMap<Proposal, Acceptors>);

#[derive(Clone, Debug, Default, Serialize)]
struct Acceptors(#[serde(serialize_with = "renaming::members")] SortedSet<NodeId>);

impl AcceptanceLog {
    /// Records an acceptance, and returns whether it is new.
    pub fn note(&mut self, acceptor: NodeId, proposal: Proposal) -> bool {
        self.0.entry(proposal).or_default().0.insert(acceptor)
    }

    /// Every accepted proposal with its acceptors, in ascending order.
    pub fn accepted(&self) -> impl DoubleEndedIterator<Item = (Proposal, &SortedSet<NodeId>)> {
        self.0.iter().map(|(proposal, Acceptors(acceptors))| (*proposal, acceptors))
    }

    /// The proposals accepted by a quorum. Acceptances under different numbers do not add up.
    pub fn chosen(&self, quorum: usize) -> impl Iterator<Item = Proposal> {
        self.accepted().filter(move |(_, acceptors)| acceptors.len() >= quorum).map(|(proposal, _)| proposal)
    }

    /// The highest proposal below this number that the acceptor has ever accepted.
    pub fn highest_below(&self, number: Number, acceptor: NodeId) -> Option<Proposal> {
        let below = self.accepted().rev().filter(|(proposal, _)| proposal.number < number);
        below.filter(|(_, acceptors)| acceptors.contains(&acceptor)).map(|(proposal, _)| proposal).next()
    }
}
