//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod film {
    #[deprecated = "renamed to `GifLayout`"]
    pub type Film = crate::film::GifLayout;
    #[deprecated = "renamed to `GifEncoder`"]
    pub type Cut = crate::film::GifEncoder;
}

pub mod root {
    #[deprecated = "renamed to `EventRange`"]
    pub type Part = crate::EventRange;
}

pub mod wire {
    #[deprecated = "renamed to `ExportStatus`"]
    pub use crate::wire::ExportStatus as News;
}
