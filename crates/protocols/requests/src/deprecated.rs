//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod idempotent_request_strategy {
    #[deprecated = "renamed to `Strategy`"]
    pub use crate::idempotent_request::strategy::Strategy as Way;
}

pub mod ordered_requests_settings {
    #[deprecated = "renamed to `Strategy`"]
    pub use crate::ordered_requests::settings::Strategy as Way;
}

pub mod idempotent_request {
    #[deprecated = "renamed to `strategy`"]
    pub mod way {
        pub use crate::idempotent_request::strategy::*;
    }
}

pub mod idempotent_request_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::idempotent_request::properties::property::*;
    }
}

pub mod idempotent_request_tables {
    use faultline_protocol::prelude::*;

    #[deprecated = "renamed to `status`"]
    pub fn face(charges: usize) -> NodeStatus {
        crate::idempotent_request::tables::status(charges)
    }
}

pub mod ordered_requests_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::ordered_requests::properties::property::*;
    }
}
