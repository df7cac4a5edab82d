//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod beat {
    #[deprecated = "renamed to `KeyEvent`"]
    pub type Beat = crate::beat::KeyEvent;
    #[deprecated = "renamed to `KeyEventKind`"]
    pub use crate::beat::KeyEventKind as BeatKind;
}

pub mod judge {
    #[deprecated = "renamed to `RunMonitors`"]
    pub type Judge = crate::judge::RunMonitors;
}

pub mod next {
    #[deprecated = "renamed to `PossibleEvent`"]
    pub type Prospect = crate::next::PossibleEvent;
}

pub mod run {
    #[deprecated = "renamed to `PropertyVerdict`"]
    pub type Judged = crate::run::PropertyVerdict;
    #[deprecated = "renamed to `IncrementalRun`"]
    pub type Making = crate::run::IncrementalRun;
}
