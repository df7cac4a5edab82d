//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod saga_log {
    #[deprecated = "renamed to `SagaState`"]
    pub use crate::saga::log::SagaState as Course;
}

pub mod tcc_coordinator {
    #[deprecated = "renamed to `SecondPhase`"]
    pub type Announcing = crate::tcc::coordinator::SecondPhase;
}
