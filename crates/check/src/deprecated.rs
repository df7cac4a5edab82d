//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod guarantees {
    #[deprecated = "renamed to `GuaranteeViolation`"]
    pub use crate::guarantees::GuaranteeViolation as Breach;
}

pub mod linearizable {
    #[deprecated = "renamed to `CheckResult`"]
    pub type Judged = crate::linearizable::CheckResult;
}

pub mod property {
    #[deprecated = "renamed to `MonitorOutput`"]
    pub use crate::property::MonitorOutput as Judgement;
    #[deprecated = "renamed to `PropertySpec`"]
    pub type Claim = crate::property::PropertySpec;
    #[deprecated = "renamed to `VerdictTexts`"]
    pub type Says = crate::property::VerdictTexts;
}

pub mod worlds {
    #[deprecated = "replaced by `FaultKind`"]
    pub use faultline_sim::fault_kind::FaultKind as Allowed;
}
