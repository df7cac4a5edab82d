//! A leader's replication state for one follower: nextIndex, matchIndex and flow control.

use faultline_protocol::prelude::*;

/// A follower's progress, as in etcd's `Progress`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Progress {
    /// matchIndex: the highest entry known to be replicated on the follower.
    pub matched: u32,
    /// nextIndex: the next entry to send.
    pub next: u32,
    pub sending: Sending,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Sending {
    /// Searching for the last matching entry, with one request in flight.
    Probe { is_asked: bool },
    /// Pipelining entries without waiting for acknowledgements (etcd's `StateReplicate`).
    Stream,
}

impl Progress {
    /// The state after an election: nextIndex follows the leader's last entry.
    pub fn new(last: u32) -> Progress {
        Progress { matched: 0, next: last + 1, sending: Sending::Probe { is_asked: false } }
    }

    /// Records that this many entries were sent.
    pub fn sent(&mut self, entries: u32) {
        match &mut self.sending {
            Sending::Probe { is_asked } => *is_asked = true,
            Sending::Stream => self.next += entries,
        }
    }

    /// Handles an acknowledgement of all entries up to `matched`.
    pub fn on_ack(&mut self, matched: u32) {
        if matched > self.matched || matches!(self.sending, Sending::Probe { .. }) {
            self.sending = Sending::Stream;
        }
        self.matched = self.matched.max(matched);
        self.next = self.next.max(self.matched + 1);
    }

    /// Handles a rejection at index `rejected`, with the follower's `hint`, and returns whether it backtracked. It
    /// ignores a stale rejection, and one from a follower whose disk lost acknowledged entries.
    pub fn on_reject(&mut self, rejected: u32, hint: u32) -> bool {
        let next = match self.sending {
            Sending::Stream if rejected > self.matched => self.matched + 1,
            Sending::Probe { .. } if rejected + 1 == self.next && rejected > self.matched => {
                rejected.min(hint + 1).max(self.matched + 1)
            }
            _ => return false,
        };
        self.go_back(next);
        true
    }

    /// Sets nextIndex and starts probing again.
    pub fn go_back(&mut self, next: u32) {
        self.next = next;
        self.sending = Sending::Probe { is_asked: false };
    }
}

impl Progress {}
