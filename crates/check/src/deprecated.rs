//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod guarantees {
    #[deprecated = "renamed to `GuaranteeViolation`"]
    pub use crate::guarantees::GuaranteeViolation as Breach;
}

pub mod linearizable {
    use crate::linearizable::{CheckResult, History, Outstanding, SequentialSpecification};

    #[deprecated = "renamed to `CheckResult`"]
    pub type Judged = crate::linearizable::CheckResult;

    impl<S: SequentialSpecification> History<S> {
        #[deprecated = "renamed to `respond`"]
        #[doc(hidden)]
        pub fn answer(&mut self, process: u64, response: S::Answer) -> Result<usize, Outstanding> {
            self.respond(process, response)
        }
    }

    #[deprecated = "renamed to `check`"]
    pub fn judge<S: SequentialSpecification>(
        specification: &S,
        history: &History<S>,
        configurations_max: u64,
    ) -> CheckResult {
        crate::linearizable::check(specification, history, configurations_max)
    }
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

mod collapse {
    use crate::collapse::{Nodes, Observer, Row};

    impl<O: Observer> Nodes<O> {
        #[deprecated = "renamed to `is_in_progress`"]
        #[doc(hidden)]
        pub fn is_under_way(&self, row: &Row, marks: u8) -> bool {
            self.is_in_progress(row, marks)
        }
    }
}

pub mod expectation {
    #[deprecated = "renamed to `PropertyGroup`"]
    pub use crate::expectation::PropertyGroup as Claims;
}

pub mod root {
    #[deprecated = "renamed to `state_space`"]
    pub mod worlds {
        pub use crate::state_space::*;
    }
}

pub mod state_space {
    use crate::state_space::{CustomFaultCall, StateSpace};

    #[deprecated = "renamed to `StateSpace`"]
    pub type Worlds = crate::state_space::StateSpace;
    #[deprecated = "renamed to `CustomFaultCall`"]
    pub type Intervention = crate::state_space::CustomFaultCall;

    impl StateSpace {
        #[deprecated = "renamed to `with_custom_faults`"]
        #[doc(hidden)]
        pub fn with_interventions(self, custom_faults: Vec<CustomFaultCall>) -> StateSpace {
            self.with_custom_faults(custom_faults)
        }

        #[deprecated = "renamed to `with_partial_order_reduction`"]
        #[doc(hidden)]
        pub fn in_part(self) -> Option<StateSpace> {
            self.with_partial_order_reduction()
        }
    }
}

mod watching {
    use crate::MonitorOutput;
    use crate::watching::Outstanding;
    use faultline_text::Text;

    impl<T: Clone + PartialEq> Outstanding<T> {
        #[deprecated = "renamed to `evaluate`"]
        #[doc(hidden)]
        pub fn judge(&mut self, first: Option<T>, why: impl FnOnce(T) -> Text) -> MonitorOutput {
            self.evaluate(first, why)
        }
    }
}
