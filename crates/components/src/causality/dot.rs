//! Dots: unique update IDs.

use faultline_protocol::prelude::*;

/// The update that `replica` made as its `counter`th, counted from 1.
///
/// The ordering only makes lists canonical. It is not the causal order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Dot {
    pub replica: NodeId,
    pub counter: u32,
}
