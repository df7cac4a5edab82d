//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod leader_follower_settings {
    use crate::leader_follower::settings::Settings;
    use faultline_protocol::prelude::*;

    #[deprecated = "renamed to `SyncMode`"]
    pub use crate::leader_follower::settings::SyncMode as Way;

    impl Settings {
        #[deprecated = "renamed to `heartbeat_interval`"]
        #[doc(hidden)]
        pub fn beat(&self) -> Span {
            self.heartbeat_interval()
        }
    }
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

pub mod register {
    #[deprecated = "renamed to `CarriesRegister`"]
    pub use crate::components::register::CarriesRegister as Keeps;
}

mod register_calls {
    use crate::components::register::calls::Reply;

    impl Reply {
        #[deprecated = "renamed to `is_response`"]
        #[doc(hidden)]
        pub fn is_answer(&self) -> bool {
            self.is_response()
        }
    }
}

pub mod leader_follower_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::leader_follower::properties::property::*;
    }
}

pub mod merging_replicas_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::merging_replicas::properties::property::*;
    }
}

mod partitioned_register_message {
    use crate::components::causality::VersionVector;
    use crate::partitioned_register::message::{Message, Request};
    use faultline_protocol::prelude::*;

    impl Request {
        #[deprecated = "renamed to `respond_with`"]
        #[doc(hidden)]
        pub fn answer_with<R: Role<Message = Message>>(
            self,
            values: Vec<u32>,
            session: VersionVector,
            turn: &mut Turn<R>,
        ) {
            self.respond_with(values, session, turn)
        }

        #[deprecated = "renamed to `respond`"]
        #[doc(hidden)]
        pub fn answer<R: Role<Message = Message>>(self, sender: NodeId, values: Vec<u32>, turn: &mut Turn<R>) {
            self.respond(sender, values, turn)
        }
    }
}

mod partitioned_register_replica {
    use crate::partitioned_register::replica::Disk;
    use faultline_protocol::prelude::*;

    impl Disk {
        #[deprecated = "renamed to `status`"]
        #[doc(hidden)]
        pub fn face(&self) -> NodeStatus {
            self.status()
        }
    }
}

pub mod quorum_store_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::quorum_store::properties::property::*;
    }
}
