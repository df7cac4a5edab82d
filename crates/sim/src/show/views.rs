//! The view models that a program declares: a bucket, a queue, a time window and a state machine.

use crate::trace::NodeId;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// One declared view, just after an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct View {
    pub title: Text,
    /// The node whose state it shows.
    pub node: Option<NodeId>,
    /// Why it has nothing to show now. The figure then only tells its kind.
    pub problem: Option<Text>,
    pub figure: Figure,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Figure {
    Bucket(Bucket),
    Queue(Backlog),
    Window(TimeWindow),
    States(Vec<MachineState>),
}

/// A token bucket. A program may give it any numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bucket {
    pub tokens: i64,
    pub capacity: i64,
    /// How much of `tokens` and `capacity` is one token.
    pub unit: i64,
}

/// The items that wait in a queue.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Backlog {
    pub length: i64,
    /// The first items, the head first. Empty if the program only counts them.
    pub items: Vec<Text>,
    pub limit: Option<i64>,
}

/// Requests over time, counted per window. Times are readings of one node's wall clock, in microseconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimeWindow {
    pub now: i64,
    pub length: i64,
    /// A boundary of fixed windows. `None` for a sliding window, which ends now.
    pub start: Option<i64>,
    pub limit: Option<i64>,
    pub admitted: Vec<i64>,
    /// The current window's count, if the program keeps it instead of the times.
    pub count: Option<i64>,
    pub rejected: Vec<i64>,
}

/// One state of a state machine.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MachineState {
    pub name: Text,
    pub note: Option<Text>,
    pub is_current: bool,
    /// The indices of the states that can follow it.
    pub next: Vec<u8>,
}
