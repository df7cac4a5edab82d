//! Dots: unique update IDs.

use faultline_protocol::prelude::*;

/// The ID of the `counter`th update of `replica`, starting at 1.
///
/// The ordering only makes lists canonical. It is not the causal order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Dot {
    pub replica: NodeId,
    pub counter: u32,
}
