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

    impl Settings {
        #[deprecated = "renamed to `guarantees`"]
        #[doc(hidden)]
        pub fn aims_at(&self, guarantee: Guarantee) -> bool {
            self.guarantees(guarantee)
        }
    }
}
