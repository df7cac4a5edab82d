//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

use crate::database::Stored;
use crate::locking::message::Message;
use crate::locking::recipe::Recipe;
use crate::locking::resource;
use faultline_protocol::prelude::*;
use faultline_sim::payload;

pub mod balancing_algorithms {
    #[deprecated = "renamed to `AlgorithmInput`"]
    pub use crate::balancing::algorithms::AlgorithmInput as Looks;
}

pub mod consensus_client {
    #[deprecated = "renamed to `Response`"]
    pub use crate::consensus::client::Response as Answer;
}

pub mod consensus_requests {
    #[deprecated = "renamed to `TrackedRequest`"]
    pub type Asked<C, A> = crate::consensus::requests::TrackedRequest<C, A>;
}

pub mod database {
    #[deprecated = "renamed to `TransactionState`"]
    pub use crate::database::TransactionState as Standing;
}

pub mod flexible_barrier {
    #[deprecated = "renamed to `BarrierDecision`"]
    pub type Passage = crate::flexible::barrier::BarrierDecision;
}

pub mod flexible_books {
    #[deprecated = "renamed to `ServiceRows`"]
    pub type Books = crate::flexible::books::ServiceRows;
}

pub mod flexible_fence {
    #[deprecated = "renamed to `Response`"]
    pub use crate::flexible::fence::Response as Answer;
}

pub mod messaging_tables {
    #[deprecated = "renamed to `VolatileState`"]
    pub type Desk<T> = crate::messaging::tables::VolatileState<T>;
}

pub mod store {
    #[deprecated = "renamed to `Response`"]
    pub use crate::store::Response as Answer;
}

pub mod zookeeper {
    #[deprecated = "renamed to `Response`"]
    pub use crate::zookeeper::Response as Answer;
}

pub mod zookeeper_client {
    #[deprecated = "renamed to `ClientEvent`"]
    pub use crate::zookeeper::client::ClientEvent as Heard;
}

pub mod zookeeper_message {
    #[deprecated = "renamed to `PeerMessage`"]
    pub use crate::zookeeper::message::PeerMessage as Between;
}

pub mod zookeeper_tree {
    #[deprecated = "renamed to `ZnodeChange`"]
    pub use crate::zookeeper::tree::ZnodeChange as Touch;
}

impl crate::database::Database {
    /// The outcome of the highest-numbered transaction that is not forgotten.
    #[deprecated(note = "use `last_decided`")]
    #[doc(hidden)]
    pub fn last_outcome(&self, stored: &Stored) -> Option<Outcome> {
        self.last_decided(stored).map(|(_, outcome)| outcome)
    }
}

impl<R: Recipe> Message<R> {
    /// Shows no request number, which could be mistaken for a fencing token.
    #[deprecated = "use `Protocol::label`"]
    #[doc(hidden)]
    pub fn arrow_label(message: &dyn payload::Payload) -> ArrowLabel {
        match message.get::<Self>() {
            Some(Message::Resource(resource::Message::Write { token: Some(token), .. })) => {
                ArrowLabel::WithValue(format!("#{token}"))
            }
            _ if matches!(message.kind(), "psync" | "full-sync" | "ping" | "pong" | "heartbeat") => ArrowLabel::Routine,
            _ => ArrowLabel::Word,
        }
    }
}
