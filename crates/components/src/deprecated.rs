//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod balancing_algorithms {
    use crate::balancing::algorithms::{Algorithm, AlgorithmInput};

    #[deprecated = "renamed to `AlgorithmInput`"]
    pub use crate::balancing::algorithms::AlgorithmInput as Looks;

    impl Algorithm {
        #[deprecated = "renamed to `input`"]
        #[doc(hidden)]
        pub const fn looks(self) -> AlgorithmInput {
            self.input()
        }
    }
}

pub mod consensus_client {
    #[deprecated = "renamed to `ClientMessages`"]
    pub use crate::consensus::client::ClientMessages as Asks;
    #[deprecated = "renamed to `Response`"]
    pub use crate::consensus::client::Response as Answer;
}

pub mod consensus_requests {
    #[deprecated = "renamed to `TrackedRequest`"]
    pub type Asked<C, A> = crate::consensus::requests::TrackedRequest<C, A>;
}

pub mod store {
    #[deprecated = "renamed to `Response`"]
    pub use crate::store::Response as Answer;
}

pub mod balancing {
    #[deprecated = "renamed to `Guarantee`"]
    pub use crate::balancing::Guarantee as Aim;
}

pub mod consensus_members {
    use faultline_protocol::prelude::*;

    #[deprecated = "renamed to `custom_fault`"]
    pub const fn intervention(arguments: &'static [Argument]) -> CustomFault {
        crate::consensus::members::custom_fault(arguments)
    }
}

pub mod consensus_parameters {
    use faultline_protocol::prelude::*;

    #[deprecated = "renamed to `TIMEOUT`"]
    pub const PATIENCE: Setting<Span> = crate::consensus::parameters::TIMEOUT;
}

mod balancing_fleet {
    use crate::balancing::{Fleet, Index};
    use std::ops::Range;

    impl Fleet {
        #[deprecated = "renamed to `indices`"]
        #[doc(hidden)]
        pub fn places(&self) -> Range<Index> {
            self.indices()
        }
    }
}
