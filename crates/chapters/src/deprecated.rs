//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod live {
    #[deprecated = "renamed to `StartedRun`"]
    pub type Tried = crate::live::StartedRun;
}

pub mod root {
    #[deprecated = "renamed to `Fix`"]
    pub type Cure = crate::Fix;
}
