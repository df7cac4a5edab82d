//! The requests of all clients over time, around a partition.

use crate::time::Instant;
use crate::trace::NodeId;
use serde::{Deserialize, Serialize};

/// Request outcomes before, during and after a run's first partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timeline {
    pub cut: Instant,
    /// The end of the run, if the partition lasts until then.
    pub healed: Instant,
    /// The nodes of the partition's smallest group.
    pub minority: Vec<NodeId>,
    /// In invocation order.
    pub requests: Vec<TimedRequest>,
}

/// One request, from its first attempt to its completion.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimedRequest {
    pub client: NodeId,
    pub writes: bool,
    pub called: Instant,
    /// The end of the run, if it is still open then.
    pub ended: Instant,
    pub service: Service,
}

/// The outcome of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Service {
    Served,
    /// No response, a rejection or an error.
    Failed,
    /// A write that was acknowledged, and lost later.
    Lost,
}
