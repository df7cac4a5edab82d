//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

use crate::components::database::Stored;
use faultline_protocol::prelude::Outcome;

pub mod saga_log {
    #[deprecated = "renamed to `SagaState`"]
    pub use crate::saga::log::SagaState as Course;
}

pub mod tcc_coordinator {
    #[deprecated = "renamed to `SecondPhase`"]
    pub type Announcing = crate::tcc::coordinator::SecondPhase;
}

pub mod database {
    #[deprecated = "renamed to `TransactionState`"]
    pub use crate::components::database::TransactionState as Standing;
}

pub mod flexible_barrier {
    #[deprecated = "renamed to `BarrierDecision`"]
    pub type Passage = crate::components::flexible::barrier::BarrierDecision;
}

pub mod flexible_books {
    #[deprecated = "renamed to `ServiceRows`"]
    pub type Books = crate::components::flexible::books::ServiceRows;
}

pub mod flexible_fence {
    #[deprecated = "renamed to `Response`"]
    pub use crate::components::flexible::fence::Response as Answer;
}

pub mod messaging_tables {
    #[deprecated = "renamed to `VolatileState`"]
    pub type Desk<T> = crate::components::messaging::tables::VolatileState<T>;
}

impl crate::components::database::Database {
    /// The outcome of the highest-numbered transaction that is not forgotten.
    #[deprecated(note = "use `last_decided`")]
    #[doc(hidden)]
    pub fn last_outcome(&self, stored: &Stored) -> Option<Outcome> {
        self.last_decided(stored).map(|(_, outcome)| outcome)
    }
}
