//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

use faultline_protocol::prelude::*;

pub mod multi_paxos_server {
    use crate::multi_paxos::server::Leadership;
    use faultline_protocol::prelude::*;

    #[deprecated = "renamed to `ServerState`"]
    pub use crate::multi_paxos::server::ServerState as Standing;

    impl Leadership {
        #[deprecated = "renamed to `record_heartbeat`"]
        #[doc(hidden)]
        pub fn beat(&mut self) {
            self.record_heartbeat()
        }

        #[deprecated = "renamed to `broadcast_round`"]
        #[doc(hidden)]
        pub fn ask_all(&mut self, me: NodeId, now: LocalTime) -> u32 {
            self.broadcast_round(me, now)
        }
    }
}

pub mod paxos_rules {
    #[deprecated = "renamed to `AcceptorState`"]
    pub type Kept = crate::paxos::rules::AcceptorState;
    #[deprecated = "renamed to `AcceptanceLog`"]
    pub use crate::paxos::rules::AcceptanceLog as Book;
}

pub mod raft_server {
    use crate::raft::log::EntryId;
    use crate::raft::server::is_up_to_date;
    use crate::raft::settings::Mistake;

    #[deprecated = "renamed to `RaftState`"]
    pub use crate::raft::server::RaftState as Standing;
    #[deprecated = "renamed to `is_up_to_date`"]
    pub fn is_as_new(candidate: EntryId, own: EntryId, mistake: Mistake) -> bool {
        is_up_to_date(candidate, own, mistake)
    }
}

impl crate::raft::message::Message {
    #[deprecated = "renamed to `has_proposed_term`"]
    #[doc(hidden)]
    pub fn is_trial(&self) -> bool {
        self.has_proposed_term()
    }
}

impl crate::raft::progress::Progress {
    #[deprecated = "renamed to `on_ack`"]
    #[doc(hidden)]
    pub fn has(&mut self, matched: u32) {
        self.on_ack(matched);
    }

    #[deprecated = "renamed to `on_reject`"]
    #[doc(hidden)]
    pub fn lacks(&mut self, rejected: u32, hint: u32) -> bool {
        self.on_reject(rejected, hint)
    }
}

impl crate::raft::server::Leadership {
    #[deprecated = "renamed to `add_followers`"]
    #[doc(hidden)]
    pub fn meet(&mut self, followers: impl Iterator<Item = NodeId>, last: u32, now: LocalTime) {
        self.add_followers(followers, last, now);
    }

    #[deprecated = "renamed to `start_round`"]
    #[doc(hidden)]
    pub fn ask_all(&mut self, now: LocalTime) -> u32 {
        self.start_round(now)
    }
}

mod paxos_acceptor {
    use crate::paxos::acceptor::Acceptor;
    use crate::paxos::rules::AcceptorState;

    impl Acceptor {
        #[deprecated = "renamed to `state`"]
        #[doc(hidden)]
        pub fn kept(&self) -> &AcceptorState {
            self.state()
        }
    }
}

pub mod paxos_properties {
    #[deprecated = "renamed to `property`"]
    pub mod claim {
        pub use crate::paxos::properties::property::*;
    }
}
