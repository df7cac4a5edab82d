//! The view model of row placement and migration across shards.

use crate::trace::NodeId;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shards {
    pub title: Text,
    /// Whether the run is only about placement, so that this panel replaces the messages as the main view.
    pub tells_all: bool,
    pub shards: Vec<ShardRows>,
}

/// One shard's rows: those that it owns first, each group in key order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShardRows {
    pub node: NodeId,
    pub rows: Vec<(u32, RowState)>,
}

/// A row's migration state on one shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum RowState {
    Stays,
    /// To that shard.
    WillMove(NodeId),
    /// Copied here, but another shard still owns it.
    Copied,
    Moved,
    /// A newer version was written elsewhere.
    Stale,
    /// It was deleted elsewhere.
    Deleted,
}
