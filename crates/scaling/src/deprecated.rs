//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

use faultline_protocol::prelude::*;

pub mod peak_shaving_message {
    #[deprecated = "renamed to `RequestId`"]
    pub type Ticket = crate::peak_shaving::message::RequestId;
}

pub mod peak_shaving_settings {
    #[deprecated = "renamed to `Strategy`"]
    pub use crate::peak_shaving::settings::Strategy as Way;
}

pub mod resharding_settings {
    #[deprecated = "renamed to `Strategy`"]
    pub use crate::resharding::settings::Strategy as Way;
}

pub mod resharding_store {
    #[deprecated = "renamed to `WriteMode`"]
    pub use crate::resharding::store::WriteMode as Manner;
}

pub mod search_index_settings {
    #[deprecated = "renamed to `Strategy`"]
    pub use crate::search_index::settings::Strategy as Way;
}

pub mod service_chain_message {
    #[deprecated = "renamed to `CallId`"]
    pub type Ticket = crate::service_chain::message::CallId;
    #[deprecated = "renamed to `Response`"]
    pub use crate::service_chain::message::Response as Answer;
}

pub mod service_chain_store {
    #[deprecated = "renamed to `StoreFault`"]
    pub use crate::service_chain::store::StoreFault as Trouble;
}

pub mod unique_ids_settings {
    #[deprecated = "renamed to `Strategy`"]
    pub use crate::unique_ids::settings::Strategy as Way;
}

pub mod unique_ids_snowflake {
    #[deprecated = "renamed to `IdFields`"]
    pub type Parts = crate::unique_ids::snowflake::IdFields;
}

impl crate::unique_ids::id::Id {
    /// The status of a generator whose last ID is this one.
    #[deprecated(note = "a generator's state card shows its last ID")]
    #[doc(hidden)]
    pub fn face(self) -> NodeStatus {
        let short = self.short();
        NodeStatus { word: say!("{short}", "{short}"), mood: StatusKind::Idle }
    }
}
