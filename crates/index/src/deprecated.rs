//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

mod lookup {
    use crate::lookup::Excerpt;

    impl Excerpt {
        #[deprecated = "renamed to `spans`"]
        #[doc(hidden)]
        pub fn pieces(&self) -> Vec<(&str, bool)> {
            self.spans()
        }
    }
}

pub mod references {
    use crate::references::TextSpan;

    #[deprecated = "renamed to `TextSpan`"]
    pub type Piece<'a> = crate::references::TextSpan<'a>;

    #[deprecated = "renamed to `spans`"]
    pub fn pieces(text: &str) -> Vec<TextSpan<'_>> {
        crate::references::spans(text)
    }
}
