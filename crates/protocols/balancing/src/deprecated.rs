//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod load_balancer_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::load_balancer::properties::property::*;
    }
}

mod load_balancer_settings {
    use crate::load_balancer::settings::Settings;
    use faultline_components::balancing::Guarantee;
    use faultline_components::balancing::Index;
    use faultline_sim::trace::NodeId;
    use std::ops::Range;

    impl Settings {
        #[deprecated = "renamed to `guarantees`"]
        #[doc(hidden)]
        pub fn aims_at(&self, guarantee: Guarantee) -> bool {
            self.guarantees(guarantee)
        }

        #[deprecated = "renamed to `provider_index`"]
        #[doc(hidden)]
        pub fn place(&self, node: NodeId) -> Option<Index> {
            self.provider_index(node)
        }

        #[deprecated = "renamed to `provider_indices`"]
        #[doc(hidden)]
        pub fn places(&self) -> Range<Index> {
            self.provider_indices()
        }
    }
}
