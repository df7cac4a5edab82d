//! The selection, shared by the flow, the table, the narration and the verdicts.

use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId};

/// The selected item; indices refer to the current run.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Selection {
    /// No selection: views follow the playhead.
    #[default]
    None,
    Event(EventIndex),
    Message(MessageIndex),
    /// A node just after an event (any node's event: it gives the instant).
    Node {
        node: NodeId,
        event: EventIndex,
    },
    Sweep(Sweep),
}

/// A fault target.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Target {
    Message(MessageIndex),
    /// A node at the event nearest to the pointer; faults go before or after that event.
    Node {
        node: NodeId,
        event: EventIndex,
    },
}

impl From<Target> for Selection {
    fn from(target: Target) -> Selection {
        match target {
            Target::Message(message) => Selection::Message(message),
            Target::Node { node, event } => Selection::Node { node, event },
        }
    }
}

/// A time span selected by dragging.
#[derive(Clone, Debug, PartialEq)]
pub enum Sweep {
    /// Along a lifeline: a pause or an outage.
    Along { node: NodeId, from: Instant, to: Instant },
    /// Across lanes: a partition.
    Across { sides: [Vec<NodeId>; 2], from: Instant, to: Instant },
}

/// The popover's anchor: a rectangle in viewport pixels that it must not cover.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Anchor {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}
