//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod comparison {
    #[deprecated = "renamed to `ComparedStrategy`"]
    pub type Way = crate::comparison::ComparedStrategy;
}
