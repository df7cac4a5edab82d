//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod idempotent_request_way {
    #[deprecated = "renamed to `Strategy`"]
    pub use crate::idempotent_request::way::Strategy as Way;
}

pub mod ordered_requests_settings {
    #[deprecated = "renamed to `Strategy`"]
    pub use crate::ordered_requests::settings::Strategy as Way;
}
