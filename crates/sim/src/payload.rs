//! Type-erased messages, records and timers, which keep the driver independent of protocols.

use super::calls::CallId;
use super::fingerprint::{Hasher, hash_into};
pub use faultline_derive::Named;
use serde::{Deserialize, Serialize};
use std::any::Any;
use std::fmt::Debug;
use std::sync::Arc;

/// What a message, record or timer is about: a transaction, key or slot. Zero means the node as a whole.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Subject(pub u32);

impl Subject {
    pub const NONE: Subject = Subject(0);
}

/// A value that can be a payload's [`Subject`]. `#[derive(Named)]` uses the first field.
#[diagnostic::on_unimplemented(
    message = "a payload's subject is its first field, and `{Self}` cannot be a subject",
    note = "put the transaction, key or number first, or use `#[about(field)]`"
)]
pub trait About {
    fn subject(&self) -> Subject;
}

/// A batch of keyed rows has a subject only if it holds exactly one row.
impl<Key, Row: About> About for Vec<(Key, Row)> {
    fn subject(&self) -> Subject {
        match &self[..] {
            [(_, row)] => row.subject(),
            _ => Subject::NONE,
        }
    }
}

impl About for Subject {
    fn subject(&self) -> Subject {
        *self
    }
}

impl About for u32 {
    fn subject(&self) -> Subject {
        Subject(*self)
    }
}

/// The outcome of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Outcome {
    Commit,
    Abort,
}

/// The category of a message or record, which determines how it is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Tone {
    /// A request to the receiver.
    Request,
    /// A response, such as a vote or an acknowledgement.
    Reply,
    /// Carries or makes durable an irrevocable decision.
    Decision(Outcome),
}

/// A type-erased message, record or timer. Every [`Named`] type implements it.
pub trait Payload: Any + Debug + Send + Sync {
    /// Its kind, in kebab case. Links use it, so it must never change.
    fn kind(&self) -> &'static str;
    /// The transaction, key or slot that it concerns.
    fn subject(&self) -> Subject;
    fn tone(&self) -> Tone;
    /// Feeds its fixed byte encoding to `hasher`.
    fn hash_into(&self, hasher: &mut Hasher);
    /// The call that it makes or answers, if its node numbers its calls.
    fn call(&self) -> Option<CallId> {
        None
    }
    /// A copy with another number for that call.
    fn renumbered(&self, _number: u32) -> Option<Arc<dyn Payload>> {
        None
    }
    fn as_any(&self) -> &dyn Any;
}

/// The trait for a protocol's message, record and timer types. It is usually derived.
pub trait Named: Clone + Debug + Serialize + Send + Sync + 'static {
    /// See [`Payload::kind`].
    fn kind(&self) -> &'static str;
    /// See [`Payload::subject`].
    fn subject(&self) -> Subject;
    /// See [`Payload::tone`].
    fn tone(&self) -> Tone {
        Tone::Reply
    }
}

impl<T: Named> Payload for T {
    fn kind(&self) -> &'static str {
        Named::kind(self)
    }
    fn subject(&self) -> Subject {
        Named::subject(self)
    }
    fn tone(&self) -> Tone {
        Named::tone(self)
    }
    fn hash_into(&self, hasher: &mut Hasher) {
        hash_into(self, hasher);
    }
    fn as_any(&self) -> &dyn Any {
        self
    }
}

impl dyn Payload {
    /// Downcasts the payload.
    pub fn get<T: Named>(&self) -> Option<&T> {
        self.as_any().downcast_ref()
    }
}
