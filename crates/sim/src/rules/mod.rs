//! The rules for delivery, connections and fsyncs, apart from any representation of the state.
//!
//! The simulator, the timed model checker and the abstraction all call them, so that a proof is about the runs that the
//! simulator has. Each engine gathers the facts from its own state, and applies the answer to it.

mod transport;

pub use transport::{Content, Oldest, Overtaking, Party, Transport, has_connection, has_pool};

use super::network::{NodeSet, set_of};
use super::node::Node;
use super::role::Effect;
use super::time::Span;
use super::trace::{Loss, NodeId};
use serde::Serialize;
use std::collections::VecDeque;

/// The shape of a partition.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Cut {
    groups: Vec<NodeSet>,
    is_one_way: bool,
}

impl Cut {
    pub fn new(groups: &[Vec<NodeId>], is_one_way: bool) -> Cut {
        Cut { groups: groups.iter().map(|group| set_of(group)).collect(), is_one_way }
    }

    pub fn groups(&self) -> &[NodeSet] {
        &self.groups
    }

    pub fn is_one_way(&self) -> bool {
        self.is_one_way
    }

    /// A node in no group reaches all others. A one-way partition blocks only what its first group sends.
    pub fn blocks(&self, from: NodeId, to: NodeId) -> bool {
        let group = |node: NodeId| self.groups.iter().position(|set| set & (1 << node.0) != 0);
        match (group(from), group(to)) {
            (Some(from), Some(to)) => from != to && (!self.is_one_way || from == 0),
            _ => false,
        }
    }
}

/// What becomes of a message that is due.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    Arrives,
    Lost(Loss),
    /// Blocked on its connection by a partition or by an earlier message.
    Held,
}

/// The facts that decide a message's [`Delivery`].
#[derive(Clone, Copy)]
pub struct Transit {
    pub is_connected: bool,
    /// Whether it has left its connection, so that only a crash of its receiver loses it.
    pub is_detached: bool,
    /// Whether it has already reached a paused node's inbox.
    pub has_arrived: bool,
    /// Whether a partition blocks its link.
    pub is_cut: bool,
    /// Whether it must wait for an earlier message on its connection.
    pub is_queued: bool,
    pub is_receiver_down: bool,
}

impl Transit {
    #[inline]
    pub fn delivery(self) -> Delivery {
        let is_blocked = self.is_cut && !self.has_arrived && !self.is_detached;
        if self.is_connected && (is_blocked || self.is_queued) {
            Delivery::Held
        } else if is_blocked {
            Delivery::Lost(Loss::Partitioned)
        } else if self.is_receiver_down {
            Delivery::Lost(Loss::ReceiverDown)
        } else {
            Delivery::Arrives
        }
    }
}

/// The state of a message's link at the moment when it is sent.
#[derive(Clone, Copy)]
pub enum Route {
    Datagram {
        is_cut: bool,
    },
    /// It is half open if the receiver has crashed, and the sender has not noticed.
    Connection {
        is_half_open: bool,
    },
}

impl Route {
    /// Why the message will not arrive, whatever happens later.
    #[inline]
    pub fn loss(self) -> Option<Loss> {
        match self {
            Route::Datagram { is_cut } => is_cut.then_some(Loss::Partitioned),
            Route::Connection { is_half_open } => is_half_open.then_some(Loss::ConnectionBroken),
        }
    }
}

/// Whether a reset tells the surviving end of a connection about a crash. Otherwise only the connection timeout does.
#[inline]
pub fn is_reset_delivered(is_powered_off: bool, is_cut: bool) -> bool {
    !is_powered_off && !is_cut
}

/// Why a node learns that a connection has closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Closure {
    /// A crash, a refusal or a timeout.
    Broken,
    /// A [reset](crate::fault::Fault::Reset) of all the connections to the peer.
    Reset,
    /// A reset of the one that has this transaction of the peer's, from 0.
    SessionReset(u8),
}

impl Closure {
    /// A number that tells it from all others.
    pub fn code(self) -> u8 {
        match self {
            Closure::Broken => 0,
            Closure::Reset => 1,
            Closure::SessionReset(session) => session.saturating_add(2),
        }
    }
}

/// The connection between two nodes.
#[derive(Clone, Copy)]
pub struct ConnectionState {
    /// Whether anything has been sent on it since it last closed.
    pub is_open: bool,
    /// Whether either end is down, or has yet to notice that the other has crashed.
    pub has_crashed_end: bool,
}

impl ConnectionState {
    /// Whether it can be reset. That closes it like any other break, and both ends are told at once.
    pub fn can_be_reset(self) -> bool {
        self.is_open && !self.has_crashed_end
    }
}

/// Begins an fsync. Returns the last record that it covers and the effects that wait for it, or `None` if the node has never
/// written, in which case nothing waits.
pub fn begin_fsync<Record>(last: Option<Record>, pending: &mut VecDeque<Effect>) -> Option<(Record, Vec<Effect>)> {
    Some((last?, pending.drain(..).collect()))
}

/// How long an fsync takes that nothing waits for. Redis starts one every second, so each write is at risk for up to that long.
pub const BACKGROUND_FSYNC: Span = Span::seconds(1);

/// Crashes a process. A power loss keeps only the first `kept` of its unsynced writes; any other crash keeps them all.
pub fn crash(node: &mut dyn Node, kept: Option<usize>) {
    node.crash(kept.unwrap_or(node.unsynced()));
}
