//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod work {
    use crate::work::Work;

    #[deprecated = "renamed to `TaskResult`"]
    pub use crate::work::TaskResult as Answer;

    impl Work {
        #[deprecated = "renamed to `advance`"]
        #[doc(hidden)]
        pub fn go_on(&mut self, steps: u32) -> bool {
            self.advance(steps)
        }
    }
}

pub mod merge {
    #[deprecated = "renamed to `PartialResult`"]
    pub type Part = crate::merge::PartialResult;
}
