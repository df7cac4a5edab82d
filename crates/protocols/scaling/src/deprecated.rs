//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

use faultline_protocol::prelude::*;

pub mod peak_shaving_message {
    #[deprecated = "renamed to `RequestId`"]
    pub type Ticket = crate::peak_shaving::message::RequestId;
}

pub mod peak_shaving_settings {
    use crate::peak_shaving::settings::Settings;

    #[deprecated = "renamed to `Strategy`"]
    pub use crate::peak_shaving::settings::Strategy as Way;

    impl Settings {
        #[deprecated = "renamed to `queue_capacity`"]
        #[doc(hidden)]
        pub fn places(&self) -> Option<u32> {
            self.queue_capacity()
        }
    }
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
    use crate::service_chain::message::{CallId, Message, Origin, Response};
    use faultline_protocol::prelude::*;

    #[deprecated = "renamed to `CallId`"]
    pub type Ticket = crate::service_chain::message::CallId;
    #[deprecated = "renamed to `Response`"]
    pub use crate::service_chain::message::Response as Answer;

    impl Message {
        #[deprecated = "renamed to `response`"]
        #[doc(hidden)]
        pub fn answer(&self) -> Option<(CallId, Response)> {
            self.response()
        }
    }

    impl Origin {
        #[deprecated = "renamed to `respond`"]
        #[doc(hidden)]
        pub fn answer<R: Role<Message = Message>>(self, response: Response, turn: &mut Turn<R>) {
            self.respond(response, turn)
        }
    }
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

pub mod peak_shaving_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::peak_shaving::properties::property::*;
    }
}

pub mod peak_shaving_properties_property {
    use faultline_protocol::prelude::*;

    #[deprecated = "renamed to `LAST_UNITS_FOUND`"]
    pub const LAST_PIECES_FOUND: PropertySpec = crate::peak_shaving::properties::property::LAST_UNITS_FOUND;
}

pub mod resharding_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::resharding::properties::property::*;
    }
}

pub mod resharding_queries {
    use crate::resharding::queries::{Found, Query};
    use crate::resharding::shard::Shard;
    use faultline_protocol::prelude::*;

    #[deprecated = "renamed to `respond`"]
    pub fn answer(shard: &mut Shard, query: Query, turn: &mut Turn<Shard>) -> Found {
        crate::resharding::queries::respond(shard, query, turn)
    }
}

pub mod search_index_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::search_index::properties::property::*;
    }
}

pub mod service_chain_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::service_chain::properties::property::*;
    }
}

mod service_chain_settings {
    use crate::service_chain::settings::Settings;
    use faultline_protocol::prelude::*;

    impl Settings {
        #[deprecated = "renamed to `think_time`"]
        #[doc(hidden)]
        pub fn between_clicks(&self) -> Span {
            self.think_time()
        }
    }
}

pub mod unique_ids_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::unique_ids::properties::property::*;
    }
}

pub mod unique_ids_shards {
    #[deprecated = "renamed to `CHECKED_FROM_MEAN`"]
    pub const JUDGED_FROM_MEAN: u32 = crate::unique_ids::shards::CHECKED_FROM_MEAN;
}
