//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

use faultline_sim::time::Span;

pub mod cache_beside_database_way {
    #[deprecated = "renamed to `Strategy`"]
    pub use crate::cache_beside_database::way::Strategy as Way;
}

pub mod cache_under_load_settings {
    #[deprecated = "renamed to `Strategy`"]
    pub use crate::cache_under_load::settings::Strategy as Way;
}

impl crate::cache_beside_database::settings::Settings {
    #[deprecated = "renamed to `attempt_timeout`"]
    #[doc(hidden)]
    pub fn patience(&self, attempt: u8) -> Option<Span> {
        self.attempt_timeout(attempt)
    }
}
