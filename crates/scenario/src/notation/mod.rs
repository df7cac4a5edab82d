//! The text notation for faults and their injection points.
//!
//! | text | fault |
//! | --- | --- |
//! | `crash=c@12ms` | c crashes |
//! | `power=c@12ms~2` | c loses power; its first two unsynced writes survive |
//! | `restart=c@40ms` | c restarts |
//! | `pause=p1@3ms+20ms` | p1 pauses for 20 ms |
//! | `partition=c/p1,p2@5ms+10ms` | a partition between groups; permanent without `+…` |
//! | `oneway=c/p1@5ms` | a one-way partition: messages from the first group to the others are dropped |
//! | `reset=c/p1@5ms` | the connection between c and p1 is reset |
//! | `reset=c/db@5ms~2` | only that of the second of c's open transactions |
//! | `drop=c:commit.1:p1*2` | the second commit of transaction 1 from c to p1 is dropped |
//! | `twice=c:commit.1:p1+3ms` | the message is duplicated 3 ms later |
//! | `delay=c:commit.1:p1+30ms` | the message is delayed by 30 ms |
//! | `slow=c:p1@5ms+10ms~3ms` | 3 ms of extra latency from c to p1 for 10 ms; permanent without `+…` |
//! | `jump=p1@5ms-30s` | the wall clock of p1 jumps back |
//! | `rate=p1@5ms+5000` | both clocks of p1 run fast, by parts per million |
//! | `do=p1@12ms:abort.1.2` | a protocol-specific fault, with its arguments |
//! | `first=c:commit.1:p1@12ms` | this action is scheduled before all others; `*2` makes it the second at that instant |
//! | `unspecified=c:set-order*2~1` | c takes option 1 at its second choice of this kind; `task-start+3ms` is a lateness |
//!
//! `@` is followed by a time, or by `before:` or `after:` and one of the node's events: `commit.1:p1` (send),
//! `c:prepare.1` (receive), `write:prepared.1`, `durable:prepared.1` or `timer:votes.1`. `*2` selects the second
//! occurrence.

mod order;
mod read;
#[cfg(test)]
pub(super) mod tests;
mod write;

pub use read::ordinal;

pub use order::ACTIONS;

pub use write::qualified_kind;

use faultline_link::parsing::{InputSlice, Read};
use faultline_protocol::Protocol;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::Anchor;
use faultline_sim::time::Instant;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;

pub(crate) const RESET: &str = "reset";

/// Every fault's key with an example, in the order in which the fault list offers them.
pub const FAULTS: [(&str, &str); 16] = [
    ("crash", "crash=c@12ms"),
    ("power", "power=c@12ms~2"),
    ("restart", "restart=c@40ms"),
    ("pause", "pause=p1@3ms+20ms"),
    ("partition", "partition=c/p1,p2@5ms+10ms"),
    ("oneway", "oneway=c/p1@5ms+10ms"),
    (RESET, "reset=c/p1@5ms"),
    ("drop", "drop=c:commit.1:p1*2"),
    ("twice", "twice=c:commit.1:p1+3ms"),
    ("delay", "delay=c:commit.1:p1+30ms"),
    ("slow", "slow=c:p1@5ms+10ms~3ms"),
    ("jump", "jump=p1@5ms-30s"),
    ("rate", "rate=p1@5ms+5000"),
    ("do", "do=p1@12ms:abort.1"),
    ("first", "first=c:commit.1:p1@12ms"),
    ("unspecified", "unspecified=c:set-order*2~1"),
];

/// Parses and formats faults for one protocol and topology.
#[derive(Clone, Copy)]
pub struct Notation<'a> {
    protocol: &'static dyn Protocol,
    topology: &'a Topology,
    now: Option<Instant>,
}

impl<'a> Notation<'a> {
    pub fn new(protocol: &'static dyn Protocol, topology: &'a Topology) -> Notation<'a> {
        Notation { protocol, topology, now: None }
    }

    /// Also accepts the time `now`, which the catalogue's suggestions use for the playhead.
    pub fn with_now(self, now: Instant) -> Notation<'a> {
        Notation { now: Some(now), ..self }
    }

    /// Parses one fault: `crash=c@12ms`.
    pub fn fault(&self, text: &str) -> Read<Fault> {
        let slice = InputSlice::of(text);
        let (key, value) = slice.split('=').unwrap_or((slice, InputSlice::of("")));
        self.read_fault(key, value)
    }

    /// Whether every node in the fault exists. Lowering a node count can remove some.
    pub fn knows_nodes_of(&self, fault: &Fault) -> bool {
        let known = |node: NodeId| node.index() < self.topology.nodes.len();
        let message = fault.message().is_none_or(|message| known(message.from) && known(message.to));
        let link = match fault {
            Fault::Partition { groups, .. } => groups.iter().flatten().all(|node| known(*node)),
            Fault::SlowLink { from, to, .. } => known(*from) && known(*to),
            Fault::Reset { one, other, .. } => known(*one) && known(*other),
            Fault::First { action, .. } => self.knows_nodes_of_action(action),
            Fault::Choose { node, .. } => known(*node),
            _ => true,
        };
        let point = match fault.injection_point() {
            Some(InjectionPoint::Before(anchor) | InjectionPoint::After(anchor)) => match anchor {
                Anchor::Sends(name) | Anchor::Receives(name) => known(name.from) && known(name.to),
                Anchor::Writes(_) | Anchor::Durable(_) | Anchor::Fires(_) => true,
            },
            Some(InjectionPoint::At(_)) | None => true,
        };
        message && link && point && fault.node().is_none_or(known)
    }
}

/// Whether a link key is the released key of a fault.
pub fn is_fault_key(key: &str) -> bool {
    FAULTS.iter().any(|(known, _)| *known == key)
}
