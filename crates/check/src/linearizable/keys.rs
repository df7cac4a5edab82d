//! The sequential specification of optionally versioned registers, like etcd's keys.

use super::SequentialSpecification;
use super::specification::{KeyValue, KeyValueCall, RegisterAnswer};

/// A store of registers, each checked independently.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Keys {
    /// Every register's value at version 0; none means nil.
    pub initial: Option<String>,
    /// Whether every write increments the version.
    pub versioned: bool,
}

/// A register's response, with the version read or written if it is reported.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionedAnswer {
    pub version: Option<u64>,
    /// The response.
    pub response: RegisterAnswer<String>,
}

impl SequentialSpecification for Keys {
    type State = (u64, Option<String>);
    type Call = KeyValueCall;
    type Answer = VersionedAnswer;
    type Key = String;

    fn initial(&self) -> Self::State {
        (0, self.initial.clone())
    }

    fn after(
        &self,
        state: &Self::State,
        call: &KeyValueCall,
        response: Option<&VersionedAnswer>,
    ) -> Option<Self::State> {
        let (version, value) = state;
        let next = KeyValue::default().after(value, call, response.map(|versioned| &versioned.response))?;
        let changes = match call {
            KeyValueCall::Get(_) => false,
            KeyValueCall::Put(..) | KeyValueCall::Append(..) => true,
            // An indeterminate CAS may have failed its comparison.
            KeyValueCall::CompareAndSet(_, expected, _) => value == expected,
        };

        let version = version + u64::from(changes && self.versioned);
        let observed = response.and_then(|versioned| versioned.version);
        observed.is_none_or(|observed| observed == version).then_some((version, next))
    }

    fn key(&self, call: &KeyValueCall) -> String {
        KeyValue::default().key(call)
    }
}
