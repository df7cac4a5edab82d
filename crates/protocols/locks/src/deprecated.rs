//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

use crate::components::locking::message::Message;
use crate::components::locking::recipe::Recipe;
use crate::components::locking::resource;
use faultline_protocol::prelude::*;
use faultline_sim::payload;

pub mod memcached_lock_recipe {
    #[deprecated = "renamed to `AddState`"]
    pub type Adding = crate::memcached_lock::recipe::AddState;
}

pub mod zookeeper {
    #[deprecated = "renamed to `Response`"]
    pub use crate::components::zookeeper::Response as Answer;
}

pub mod zookeeper_client {
    use crate::components::zookeeper::Request;
    use crate::components::zookeeper::client::{Client, ClientEvent, Timer};
    use crate::components::zookeeper::message::Message;
    use faultline_components::Carries;
    use faultline_protocol::prelude::*;

    #[deprecated = "renamed to `ClientEvent`"]
    pub use crate::components::zookeeper::client::ClientEvent as Heard;

    impl Client {
        #[deprecated = "renamed to `send_request`"]
        #[doc(hidden)]
        pub fn ask<R: Role>(&mut self, request: Request, turn: &mut Turn<R>) -> (u32, Vec<ClientEvent>)
        where
            R::Message: Carries<Message>,
            R::Timer: Carries<Timer>,
        {
            self.send_request(request, turn)
        }
    }
}

pub mod zookeeper_message {
    #[deprecated = "renamed to `PeerMessage`"]
    pub use crate::components::zookeeper::message::PeerMessage as Between;
}

pub mod zookeeper_tree {
    #[deprecated = "renamed to `ZnodeChange`"]
    pub use crate::components::zookeeper::tree::ZnodeChange as Touch;
}

impl<R: Recipe> Message<R> {
    /// Shows no request number, which could be mistaken for a fencing token.
    #[deprecated = "use `Protocol::label`"]
    #[doc(hidden)]
    pub fn arrow_label(message: &dyn payload::Payload) -> ArrowLabel {
        match message.get::<Self>() {
            Some(Message::Resource(resource::Message::Write { token: Some(token), .. })) => {
                ArrowLabel::WithValue(format!("#{token}"))
            }
            _ if matches!(message.kind(), "psync" | "full-sync" | "ping" | "pong" | "heartbeat") => ArrowLabel::Routine,
            _ => ArrowLabel::Word,
        }
    }
}

pub mod locking {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::components::locking::property::*;
    }
}

mod locking_stage {
    use crate::components::locking::stage::Stage;
    use faultline_protocol::prelude::*;

    impl Stage {
        #[deprecated = "renamed to `status`"]
        #[doc(hidden)]
        pub fn face(self) -> NodeStatus {
            self.status()
        }
    }
}

pub mod zookeeper_ensemble {
    #[deprecated = "renamed to `ServerState`"]
    pub use crate::components::zookeeper::ensemble::ServerState as Place;
}

mod zookeeper_sessions {
    use crate::components::zookeeper::SessionId;
    use crate::components::zookeeper::sessions::Sessions;
    use faultline_protocol::prelude::*;

    impl Sessions {
        #[deprecated = "renamed to `is_connected_elsewhere`"]
        #[doc(hidden)]
        pub fn is_elsewhere(&self, session: SessionId, server: NodeId) -> bool {
            self.is_connected_elsewhere(session, server)
        }
    }
}
