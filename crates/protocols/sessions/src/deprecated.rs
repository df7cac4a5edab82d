//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

use crate::web_session::browser::LoginState;
use crate::web_session::session::{Contents, SessionId};

pub mod web_session_browser {
    #[deprecated = "renamed to `LoginState`"]
    pub use crate::web_session::browser::LoginState as Standing;
}

pub mod web_session_message {
    #[deprecated = "renamed to `HttpRequest`"]
    pub type Ask = crate::web_session::message::HttpRequest;
    #[deprecated = "renamed to `HttpResponse`"]
    pub type Answer = crate::web_session::message::HttpResponse;
}

pub mod web_session_server {
    use crate::web_session::server::{LocalSession, Server};
    use crate::web_session::session::SessionId;

    #[deprecated = "renamed to `ReplicaRole`"]
    pub use crate::web_session::server::ReplicaRole as Part;
    #[deprecated = "renamed to `LocalSession`"]
    pub type Kept = crate::web_session::server::LocalSession;

    impl Server {
        #[deprecated = "renamed to `local_session`"]
        #[doc(hidden)]
        pub fn kept(&self, id: SessionId) -> Option<&LocalSession> {
            self.local_session(id)
        }
    }
}

pub mod web_session_settings {
    use crate::web_session::settings::Settings;
    use faultline_sim::trace::NodeId;
    use std::ops::Range;

    #[deprecated = "renamed to `Storage`"]
    pub use crate::web_session::settings::Storage as Keeping;
    #[deprecated = "renamed to `REQUESTS_MAX`"]
    pub const CLICKS_MAX: u32 = crate::web_session::settings::REQUESTS_MAX;

    impl Settings {
        #[deprecated = "renamed to `server_index`"]
        #[doc(hidden)]
        pub fn place(&self, node: NodeId) -> Option<u8> {
            self.server_index(node)
        }

        #[deprecated = "renamed to `server_indices`"]
        #[doc(hidden)]
        pub fn places(&self) -> Range<u8> {
            self.server_indices()
        }
    }
}

impl crate::web_session::browser::Browser {
    #[deprecated = "renamed to `login_state`"]
    #[doc(hidden)]
    pub fn standing(&self) -> LoginState {
        self.login_state()
    }

    #[deprecated = "renamed to `confirmed`"]
    #[doc(hidden)]
    pub fn told(&self) -> Option<(SessionId, Contents)> {
        self.confirmed()
    }
}

pub mod web_session_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::web_session::properties::property::*;
    }
}
