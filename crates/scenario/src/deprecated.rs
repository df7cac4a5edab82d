//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod beat {
    #[deprecated = "renamed to `KeyEvent`"]
    pub type Beat = crate::beat::KeyEvent;
    #[deprecated = "renamed to `KeyEventKind`"]
    pub use crate::beat::KeyEventKind as BeatKind;
}

pub mod exchanges {
    #[deprecated = "renamed to `SearchParameters`"]
    pub type Ask = crate::exchanges::SearchParameters;
}

pub mod fault_search {
    #[deprecated = "renamed to `SearchRequest`"]
    pub type Question = crate::fault_search::SearchRequest;
    #[deprecated = "renamed to `SearchStatus`"]
    pub use crate::fault_search::SearchStatus as Standing;
    #[deprecated = "renamed to `SearchParameters`"]
    pub type Ask = crate::fault_search::SearchParameters;
    #[deprecated = "renamed to `StopCondition`"]
    pub use crate::fault_search::StopCondition as Aim;
}

pub mod judge {
    #[deprecated = "renamed to `RunMonitors`"]
    pub type Judge = crate::judge::RunMonitors;
}

pub mod many_seeds {
    #[deprecated = "renamed to `SweepResults`"]
    pub type Survey = crate::many_seeds::SweepResults;
}

pub mod next {
    #[deprecated = "renamed to `PossibleEvent`"]
    pub type Prospect = crate::next::PossibleEvent;
}

pub mod order_search {
    #[deprecated = "renamed to `CheckRequest`"]
    pub type Question = crate::order_search::CheckRequest;
    #[deprecated = "renamed to `VerdictSummary`"]
    pub use crate::order_search::VerdictSummary as Judged;
}

pub mod run {
    #[deprecated = "renamed to `PropertyVerdict`"]
    pub type Judged = crate::run::PropertyVerdict;
    #[deprecated = "renamed to `IncrementalRun`"]
    pub type Making = crate::run::IncrementalRun;
}

pub mod shop {
    #[deprecated = "renamed to `TierKind`"]
    pub use crate::shop::TierKind as Part;
}
