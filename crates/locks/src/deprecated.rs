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
    #[deprecated = "renamed to `ClientEvent`"]
    pub use crate::components::zookeeper::client::ClientEvent as Heard;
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
