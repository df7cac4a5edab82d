//! The moves of which the model checker's transitions consist.

use super::space::{Space, clock_jump, contains};
use super::tables::{Picks, TimerId};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::MessageName;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::NodeId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Move {
    /// Time passes: this much, or any amount up to the first deadline.
    Wait(Option<Span>),
    /// This deadline is now.
    Reach(Deadline),
    /// An action, stopped after this many of its sends and writes if a fault interrupts it.
    Apply(Action, Option<u8>),
    /// The handler that comes next takes these options.
    Choose(Picks),
    /// A deadline passes while its node is paused.
    Miss(Deadline),
    /// The TTL in this slot of a Redis runs out.
    Lapse(NodeId, u8),
    /// A datagram is lost to a crash or a partition just before that ends.
    Lose(InFlight),
    Inject(Injection),
    Recover(Hold),
    /// A node that is down will never restart, so the limit on downtime does not apply to it.
    Stop(NodeId),
    /// A node that syncs in the background will lose power before any of its next writes is on disk.
    StopSyncing(NodeId),
}

/// A step of the design.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    Start(NodeId),
    Sync(NodeId),
    Deliver(InFlight),
    /// The message reaches a paused node, where no later partition can affect it.
    Arrive(InFlight),
    /// The node learns that its connection to the peer is closed.
    Notice {
        node: NodeId,
        peer: NodeId,
    },
    Expire(Deadline),
}

/// A message by its position among those in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct InFlight {
    pub index: u16,
    pub from: NodeId,
    pub to: NodeId,
}

/// Several deadlines can share a bit.
pub(super) type DeadlineSet = u32;

/// An action that waits for time to pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Deadline {
    Timer(NodeId, TimerId),
    /// By its slot. It goes on while its Redis is paused or down.
    Ttl(NodeId, u8),
    /// A Redis removes its expired keys.
    Sweep(NodeId),
    /// The node gives up on a connection whose other end has crashed without a reset.
    Disconnect {
        node: NodeId,
        peer: NodeId,
    },
    /// A connection breaks, because a partition has blocked this direction.
    Break {
        from: NodeId,
        to: NodeId,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Injection {
    Crash(NodeId),
    /// With the number of unsynced writes that survive.
    PowerLoss(NodeId, u8),
    Pause(NodeId),
    /// By its index among the space's cuts.
    Partition(u16),
    /// Of the connection between two nodes, the lower one first.
    Reset(NodeId, NodeId),
    /// Of the connection of one of a client's transactions.
    SessionReset {
        client: NodeId,
        server: NodeId,
        index: u8,
    },
    Drop(InFlight),
    Delay(InFlight),
    /// The copy arrives in the same instant, unless it is late.
    Duplicate {
        message: InFlight,
        is_late: bool,
    },
    /// By its index among the space's custom faults. Its handler stops after this many of its sends and writes if another
    /// fault interrupts it.
    Custom(u16, Option<u8>),
    /// Each of the node's timers may be as early or as late as the largest drift makes it.
    /// If it is a Redis whose clock may jump, each of its TTLs may last any time, which covers jumps and drift.
    Drift(NodeId),
}

/// A fault that lasts until the checker ends it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Hold {
    Down(NodeId),
    Paused(NodeId),
    Partition(u16),
    /// The message with this tag is delayed.
    Message(u8),
    /// The node has [stopped syncing](Move::StopSyncing). Its power loss ends this.
    Unsynced(NodeId),
}

impl Action {
    /// Where it happens. A broken connection affects two nodes.
    pub fn node(self) -> Option<NodeId> {
        match self {
            Action::Start(node) | Action::Sync(node) | Action::Notice { node, .. } => Some(node),
            Action::Deliver(message) | Action::Arrive(message) => Some(message.to),
            Action::Expire(deadline) => deadline.node(),
        }
    }
}

impl Deadline {
    pub fn node(self) -> Option<NodeId> {
        match self {
            Deadline::Timer(node, _)
            | Deadline::Ttl(node, _)
            | Deadline::Sweep(node)
            | Deadline::Disconnect { node, .. } => Some(node),
            Deadline::Break { .. } => None,
        }
    }

    pub fn bit(self) -> DeadlineSet {
        match self {
            Deadline::Timer(node, timer) => 1 << ((u32::from(node.0) + 5 * timer) % (DeadlineSet::BITS - 1)),
            Deadline::Ttl(node, slot) => 1 << (DeadlineSet::BITS - 2 - (u32::from(node.0) + u32::from(slot)) % 8),
            Deadline::Sweep(_) | Deadline::Disconnect { .. } | Deadline::Break { .. } => 1 << (DeadlineSet::BITS - 1),
        }
    }

    /// A number that tells it from all others.
    pub fn code(self) -> u64 {
        let (tag, node, rest) = match self {
            Deadline::Timer(node, timer) => (0, node, timer),
            Deadline::Disconnect { node, peer } => (1, node, peer.0.into()),
            Deadline::Break { from, to } => (2, from, to.0.into()),
            Deadline::Ttl(node, slot) => (3, node, slot.into()),
            Deadline::Sweep(node) => (4, node, 0),
        };
        u64::from(rest) << 16 | u64::from(node.0) << 8 | tag
    }
}

impl Hold {
    /// A number that tells it from all others.
    pub fn code(self) -> u64 {
        match self {
            Hold::Down(node) => u64::from(node.0) << 8,
            Hold::Paused(node) => u64::from(node.0) << 8 | 1,
            Hold::Partition(cut) => u64::from(cut) << 8 | 2,
            Hold::Message(tag) => u64::from(tag) << 8 | 3,
            Hold::Unsynced(node) => u64::from(node.0) << 8 | 4,
        }
    }
}

impl Injection {
    /// The fault, without its time.
    pub fn fault(self, space: &Space, name: impl FnOnce(InFlight) -> MessageName) -> Fault {
        let injection_point = InjectionPoint::At(Instant::START);
        match self {
            Injection::Crash(node) => Fault::Crash { node, injection_point },
            Injection::PowerLoss(node, kept) => Fault::PowerLoss { node, injection_point, kept: kept.into() },
            Injection::Pause(node) => Fault::Pause { node, injection_point, lasting: Span::ZERO },
            Injection::Partition(index) => {
                let cut = &space.cuts[usize::from(index)];
                let groups = cut.sides.clone();
                let one_way = cut.is_one_way;
                Fault::Partition { groups, one_way, at: Instant::START, lasting: Some(Span::ZERO) }
            }
            Injection::Reset(one, other) => Fault::reset(one, other, Instant::START),
            Injection::SessionReset { client, server, index } => {
                Fault::session_reset(client, server, Instant::START, index)
            }
            Injection::Drop(message) => Fault::Drop { message: name(message) },
            Injection::Delay(message) => Fault::Delay { message: name(message), by: Span::ZERO },
            Injection::Duplicate { message, .. } => Fault::Duplicate { message: name(message), after: Span::ZERO },
            Injection::Custom(index, _) => {
                let own = &space.custom_faults[usize::from(index)];
                Fault::CustomFault { node: own.node, injection_point, key: own.key, arguments: own.arguments.clone() }
            }
            Injection::Drift(node) if contains(space.jumping, node) => clock_jump(node),
            Injection::Drift(node) => {
                Fault::ClockRate { node, injection_point, error_ppm: space.faults.assumptions.clocks.drift_max_ppm() }
            }
        }
    }
}
