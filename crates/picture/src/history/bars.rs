//! One bar per operation, from invocation to response.

use super::{Frame, Shown};
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::NodeId;

/// An operation on its client's lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    /// Its index in the history.
    pub operation: u32,
    pub lane: usize,
    pub from: f64,
    pub to: f64,
    /// Where the client's next operation begins, if there is one.
    pub next: Option<f64>,
    pub look: BarStyle,
    pub weight: Weight,
}

/// How an operation looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarStyle {
    /// Filled.
    Changes,
    /// Hollow.
    Reads,
    /// Hatched: no response.
    Open,
}

/// An operation's emphasis.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// Dimmed: not part of the violation.
    Aside,
    Plain,
    /// It conflicts with the violating operation.
    Excludes,
    /// It can't be linearized.
    Wrong,
}

/// The visible bars, in invocation order.
pub(super) fn bars(shown: &Shown, frame: &Frame) -> Vec<Bar> {
    let history = shown.history;
    let not = shown.contradiction();
    let weight = |index: u32| match not {
        None => Weight::Plain,
        Some(not) if not.operation == index => Weight::Wrong,
        Some(not) if not.excluded_by.contains(&index) => Weight::Excludes,
        Some(_) if frame.violation.is_none() => Weight::Plain,
        Some(_) => Weight::Aside,
    };
    let mut next: SortedMap<NodeId, f64> = SortedMap::new();
    let mut bars = Vec::new();
    for (index, operation) in history.operations.iter().enumerate().rev() {
        if operation.called > frame.last {
            continue;
        }
        let from = frame.x(operation.called);
        let next = next.insert(operation.client, from);
        let Some(lane) = history.clients.iter().position(|client| *client == operation.client) else { continue };
        let (to, look) = match operation.answered.map(|answered| answered.min(frame.last + 1)) {
            Some(answered) if answered < frame.first => continue,
            Some(answered) => (frame.x(answered), if operation.changes { BarStyle::Changes } else { BarStyle::Reads }),
            // A pending operation extends to the present, or to the client's next one.
            None => (next.map_or(frame.x(frame.last) + frame.step, |next| next - 2.0), BarStyle::Open),
        };
        if to < from {
            // It ended before the window.
            continue;
        }
        let operation = index as u32;
        bars.push(Bar { operation, lane, from, to, next, look, weight: weight(operation) });
    }
    bars.reverse();
    bars
}
