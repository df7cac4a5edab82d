//! The operation history of one object, with the result of its linearizability check.

use crate::trace::NodeId;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// All clients' operations on one object so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct History {
    pub title: Text,
    pub clients: Vec<NodeId>,
    /// The object's initial value.
    pub initially: String,
    /// In invocation order.
    pub operations: Vec<Operation>,
    pub explained: Explained,
}

impl History {
    /// The number of invocations and responses.
    pub fn steps(&self) -> u32 {
        self.operations.iter().map(|operation| operation.answered.unwrap_or(operation.called)).max().unwrap_or(0)
    }
}

/// A client operation, including its retries. Times are logical: invocations and responses are numbered from 1.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Operation {
    pub client: NodeId,
    pub called: u32,
    /// `None` while the operation is pending.
    pub answered: Option<u32>,
    /// Whether it can modify the object; otherwise it is a read.
    pub changes: bool,
    /// A short label: "read 3".
    pub text: Text,
    /// The value alone, if there is one: "3".
    pub value: String,
}

/// The result of a linearizability check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Explained {
    /// Linearizable, in this order.
    InOrder(Vec<Effect>),
    /// Not linearizable.
    Not(Contradiction),
    /// The check reached its search limit.
    Undecided,
}

/// An operation's linearization point.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Effect {
    /// Its index in the history.
    pub operation: u32,
    /// The object's value afterwards.
    pub holds: String,
}

/// The first response that no linearization allows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contradiction {
    /// The operation's index in the history.
    pub operation: u32,
    /// The operations that rule out its response, in invocation order.
    pub excluded_by: Vec<u32>,
    /// A one-sentence explanation.
    pub text: Text,
    /// The valid responses, if known: "could only be 5 or 6".
    pub possible: Option<Text>,
}
