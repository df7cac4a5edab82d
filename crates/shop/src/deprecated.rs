//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

mod layout {
    use crate::layout::Layout;
    use crate::layout::TierKind;

    impl Layout<'_> {
        #[deprecated = "renamed to `tiers`"]
        #[doc(hidden)]
        pub fn parts(self) -> Vec<TierKind> {
            self.tiers()
        }
    }
}

mod simulation {
    use crate::simulation::Simulation;

    impl Simulation {
        #[deprecated = "renamed to `advance`"]
        #[doc(hidden)]
        pub fn go_on(&mut self, actions: u32) -> bool {
            self.advance(actions)
        }
    }
}

mod study {
    use crate::study::Study;

    impl Study {
        #[deprecated = "renamed to `advance`"]
        #[doc(hidden)]
        pub fn go_on(&mut self, actions: u32) -> bool {
            self.advance(actions)
        }
    }
}
