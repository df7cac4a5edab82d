//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod balancing_algorithms {
    #[deprecated = "renamed to `AlgorithmInput`"]
    pub use crate::balancing::algorithms::AlgorithmInput as Looks;
}

pub mod consensus_client {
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
