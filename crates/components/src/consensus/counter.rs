//! The replicated state machine: a counter with client sessions.

use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// A client's ID and serial number, by which servers detect a retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Request {
    pub client: NodeId,
    pub number: u32,
}

/// The state machine. The session table is part of it, and therefore of every snapshot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Counter {
    pub value: u32,
    /// Each client's last applied serial number, and its response.
    sessions: SortedMap<NodeId, (u32, u32)>,
}

impl Counter {
    /// Clears the session table. Only deliberate mistakes call this.
    pub fn forget_sessions(&mut self) {
        self.sessions.clear();
    }

    /// Increments the counter and returns the response. With sessions, a duplicate returns the cached response.
    pub fn add(&mut self, request: Request, has_sessions: bool) -> u32 {
        if let Some((number, response)) = self.sessions.get(&request.client).filter(|_| has_sessions)
            && *number >= request.number
        {
            return *response;
        }
        self.value += 1;
        self.sessions.insert(request.client, (request.number, self.value));
        self.value
    }
}
