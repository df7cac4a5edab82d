//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod show {
    #[deprecated = "renamed to `NodeStatus`"]
    pub type Face = crate::show::NodeStatus;
    #[deprecated = "renamed to `StatusKind`"]
    pub use crate::show::StatusKind as Mood;
    #[deprecated = "renamed to `WriterStatus`"]
    pub use crate::show::WriterStatus as Standing;
    #[deprecated = "renamed to `QueuedMessage`"]
    pub type Letter = crate::show::QueuedMessage;
    #[deprecated = "renamed to `StaleHolder`"]
    pub type Believer = crate::show::StaleHolder;
}
