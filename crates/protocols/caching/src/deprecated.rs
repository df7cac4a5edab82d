//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

use faultline_sim::time::Span;

pub mod cache_beside_database_strategy {
    #[deprecated = "renamed to `Strategy`"]
    pub use crate::cache_beside_database::strategy::Strategy as Way;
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

pub mod cache_beside_database {
    #[deprecated = "renamed to `strategy`"]
    pub mod way {
        pub use crate::cache_beside_database::strategy::*;
    }
}

pub mod cache_beside_database_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::cache_beside_database::properties::property::*;
    }
}

mod cache_under_load_message {
    use crate::cache_under_load::message::Reply;

    impl Reply {
        #[deprecated = "renamed to `is_response`"]
        #[doc(hidden)]
        pub fn is_answer(self) -> bool {
            self.is_response()
        }
    }
}

pub mod cache_under_load_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::cache_under_load::properties::property::*;
    }
}
