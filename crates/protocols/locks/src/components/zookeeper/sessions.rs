//! The leader's session tracker.

use super::SessionId;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// An open session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct Open {
    /// The expiry time on the leader's monotonic clock.
    due: LocalTime,
    /// The client's server; `None` until a new leader learns it.
    server: Option<NodeId>,
}

/// The open sessions. Expiry times round up to a tick (`ExpiryQueue.roundToNextInterval`).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Sessions(SortedMap<SessionId, Open>);

impl Sessions {
    /// Resets a session's timeout.
    pub fn touch(&mut self, session: SessionId, timeout: Span, tick: Span, now: LocalTime) {
        let tick = tick.as_micros().max(1);
        let due = now.after(timeout).as_micros();
        let due = LocalTime::from_micros((due / tick).saturating_add(1).saturating_mul(tick));
        let server = self.0.get(&session).and_then(|open| open.server);
        self.0.insert(session, Open { due, server });
    }

    /// Records that the session has moved to `server`.
    pub fn move_to(&mut self, session: SessionId, server: NodeId) {
        if let Some(open) = self.0.get_mut(&session) {
            open.server = Some(server);
        }
    }

    /// Whether the session's client is connected elsewhere by now.
    pub(crate) fn is_connected_elsewhere(&self, session: SessionId, server: NodeId) -> bool {
        self.0.get(&session).and_then(|open| open.server).is_some_and(|known| known != server)
    }

    /// Removes and returns the expired sessions.
    pub fn expired(&mut self, now: LocalTime) -> Vec<SessionId> {
        let over = self.0.iter().filter(|(_, open)| open.due <= now).map(|(session, _)| *session).collect::<Vec<_>>();
        for session in over.iter() {
            self.forget(*session);
        }
        over
    }

    /// Stops tracking a session.
    pub fn forget(&mut self, session: SessionId) {
        self.0.remove(&session);
    }

    /// A session's expiry time.
    pub fn due(&self, session: SessionId) -> Option<LocalTime> {
        self.0.get(&session).map(|open| open.due)
    }

    /// The earliest expiry time.
    pub fn next(&self) -> Option<LocalTime> {
        self.0.values().map(|open| open.due).min()
    }
}
