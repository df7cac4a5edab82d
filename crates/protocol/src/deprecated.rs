//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod comparison {
    #[deprecated = "renamed to `ComparedStrategy`"]
    pub type Way = crate::comparison::ComparedStrategy;
}

pub mod disk {
    use crate::CustomFault;

    #[deprecated = "renamed to `CUSTOM_FAULTS`"]
    pub static INTERVENTIONS: &[CustomFault] = crate::disk::CUSTOM_FAULTS;

    #[deprecated = "renamed to `custom_fault`"]
    pub fn intervention(declared: &'static [CustomFault], key: &str) -> Option<&'static CustomFault> {
        crate::disk::custom_fault(declared, key)
    }
}

pub mod entry {
    #[deprecated = "renamed to `ScenarioSpec`"]
    pub type Entry = crate::entry::ScenarioSpec;
    pub use faultline_check::deprecated::expectation::*;
}

pub mod protocol {
    #[deprecated = "renamed to `CustomFault`"]
    pub type Intervention = crate::protocol::CustomFault;
    #[deprecated = "renamed to `EventContext`"]
    pub type Moment<'a> = crate::protocol::EventContext<'a>;
}
