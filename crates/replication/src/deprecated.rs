//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod leader_follower_settings {
    #[deprecated = "renamed to `SyncMode`"]
    pub use crate::leader_follower::settings::SyncMode as Way;
}

pub mod merging_replicas_history {
    #[deprecated = "renamed to `DottedUpdate`"]
    pub type Made = crate::merging_replicas::history::DottedUpdate;
}

pub mod partitioned_register_settings {
    #[deprecated = "renamed to `Strategy`"]
    pub use crate::partitioned_register::settings::Strategy as Way;
}

pub mod quorum_store_message {
    #[deprecated = "renamed to `RequestId`"]
    pub type Ticket = crate::quorum_store::message::RequestId;
}

pub mod quorum_store_server {
    #[deprecated = "renamed to `PendingRequest`"]
    pub type Asker = crate::quorum_store::server::PendingRequest;
}
