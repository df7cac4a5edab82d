//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod work {
    #[deprecated = "renamed to `TaskResult`"]
    pub use crate::work::TaskResult as Answer;
}
