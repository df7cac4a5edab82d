//! What a real system leaves unspecified, such as the order of a set.
//!
//! A handler that meets such a point takes option 0, unless it has been given a [`Pick`], and reports the point. A link
//! carries picks as [`Fault::Choose`]. The searches repeat the handler with the other options.

use super::fault::Fault;
use super::time::Span;
use super::trace::{FaultIndex, NodeId};
use serde::Serialize;

/// A background task may start this late without any fault. One that starts later has been paused.
pub const USUAL_LATENESS: Span = Span::millis(100);
/// The kind of the timer that starts a late task.
pub const LATE_START: &str = "task-start";
/// A proof covers an event only if its choices have at most this many outcomes together.
pub const OUTCOMES_MAX: usize = 256;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum ChoiceKind {
    /// An option is a permutation of the elements, and the last one reverses them.
    SetOrder,
    /// The same for the rows that a statement does not sort.
    RowOrder,
    /// A new ID sorts by its text, before those so far, or after them.
    IdOrder,
    /// An option is how late a background task starts, in microseconds.
    TaskStart,
    /// An option is how many consumers a queue skips.
    Consumer,
    /// MySQL counts the rows that an update has matched, or only those that it has changed.
    RowCount,
    /// MySQL tells apart two strings that differ only in case, or takes them for equal.
    LetterCase,
    /// After a reset, a Redis client raises an error, or sends its command again.
    Resend,
}

/// A choice that a handler has made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChoicePoint {
    pub kind: ChoiceKind,
    /// A task's start has two: at once, or late.
    pub options: u64,
    pub taken: u64,
    /// In the program, or else 0.
    pub line: u16,
}

/// The option for one of a node's coming choices.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Pick {
    pub kind: ChoiceKind,
    /// Among those of its kind, from 1.
    pub ordinal: u32,
    pub option: u64,
}

/// Counts each node's choices, to name them as a link does.
#[derive(Clone, Default)]
pub struct Tally(Vec<[u32; ChoiceKind::ALL.len()]>);

impl ChoiceKind {
    pub const ALL: [ChoiceKind; 8] = [
        ChoiceKind::SetOrder,
        ChoiceKind::RowOrder,
        ChoiceKind::IdOrder,
        ChoiceKind::TaskStart,
        ChoiceKind::Consumer,
        ChoiceKind::RowCount,
        ChoiceKind::LetterCase,
        ChoiceKind::Resend,
    ];

    /// In links.
    pub fn key(self) -> &'static str {
        match self {
            ChoiceKind::SetOrder => "set-order",
            ChoiceKind::RowOrder => "row-order",
            ChoiceKind::IdOrder => "id-order",
            ChoiceKind::TaskStart => LATE_START,
            ChoiceKind::Consumer => "consumer",
            ChoiceKind::RowCount => "row-count",
            ChoiceKind::LetterCase => "letter-case",
            ChoiceKind::Resend => "resend",
        }
    }
}

impl ChoicePoint {
    /// Whether proofs try its options. Every ID would multiply their states, so they hold only while no two are ordered.
    pub fn is_enumerated(&self) -> bool {
        self.kind != ChoiceKind::IdOrder
    }
}

impl Tally {
    /// The pick that makes a node's next choice turn out as this one has.
    pub fn count(&mut self, node: NodeId, point: &ChoicePoint) -> Pick {
        if self.0.len() <= node.index() {
            self.0.resize(node.index() + 1, Default::default());
        }
        let count = &mut self.0[node.index()][point.kind as usize];
        *count = count.saturating_add(1);
        Pick { kind: point.kind, ordinal: *count, option: point.taken }
    }
}

/// The choice of an event with which its outcomes become too many for a proof.
pub fn excess(made: &[ChoicePoint]) -> Option<ChoicePoint> {
    let mut outcomes: u64 = 1;
    for point in made.iter().filter(|point| point.is_enumerated()) {
        outcomes = outcomes.saturating_mul(point.options);
        if outcomes > OUTCOMES_MAX as u64 {
            return Some(*point);
        }
    }
    None
}

/// The picks that change one more choice of an event, after the last that was changed. Repeating this on each result
/// reaches every outcome once. The event must have no [`excess`].
pub fn alternatives(made: &[ChoicePoint]) -> Vec<Vec<Pick>> {
    let mut tally = Tally::default();
    let mut taken = Vec::new();
    let mut all = Vec::new();
    for point in made.iter().filter(|point| point.is_enumerated()) {
        let pick = tally.count(NodeId(0), point);
        if point.taken != 0 {
            taken.push(pick);
            all.clear();
            continue;
        }
        for option in 1..point.options {
            all.push([&taken[..], &[Pick { option, ..pick }]].concat());
        }
    }
    all
}

impl Fault {
    /// How late it starts a background task, if that is what it does.
    pub fn lateness(&self) -> Option<Span> {
        let Fault::Choose { pick: Pick { kind: ChoiceKind::TaskStart, option, .. }, .. } = self else { return None };
        Some(Span::micros(*option))
    }

    /// Whether it only decides something that is unspecified, and so is no fault.
    pub fn is_free_choice(&self) -> bool {
        matches!(self, Fault::Choose { .. }) && self.lateness().is_none_or(|lateness| lateness <= USUAL_LATENESS)
    }
}

/// The picks of a run whose choices have not come yet.
#[derive(Clone, Default)]
pub(super) struct PendingPicks {
    /// Each with its fault. Its ordinal counts from the node's next choice.
    waiting: Vec<(NodeId, Pick, FaultIndex)>,
    /// The faults whose picks the latest handler has taken.
    pub taken: Vec<FaultIndex>,
}

impl PendingPicks {
    pub fn of(faults: &[Fault]) -> PendingPicks {
        let mut waiting = Vec::new();
        for (fault, index) in faults.iter().zip(0..) {
            if let Fault::Choose { node, pick } = fault {
                waiting.push((*node, *pick, index));
            }
        }
        PendingPicks { waiting, taken: Vec::new() }
    }

    pub fn all(&self) -> impl Iterator<Item = (NodeId, Pick)> {
        self.waiting.iter().map(|(node, pick, _)| (*node, *pick))
    }

    pub fn at(&self, node: NodeId) -> Vec<Pick> {
        self.all().filter(|(own, _)| *own == node).map(|(_, pick)| pick).collect()
    }

    /// Moves past the choices that a node's handler has made.
    pub fn pass(&mut self, node: NodeId, made: &[ChoicePoint]) {
        for point in made {
            self.waiting.retain_mut(|(own, pick, fault)| {
                if (*own, pick.kind) != (node, point.kind) {
                    return true;
                }
                pick.ordinal = pick.ordinal.saturating_sub(1);
                if pick.ordinal == 0 && pick.option == point.taken {
                    self.taken.push(*fault);
                }
                pick.ordinal > 0
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A handler whose second choice is made only after option 1 of its first.
    fn handler(picks: &[Pick]) -> Vec<ChoicePoint> {
        let point = |kind, ordinal, options| {
            let pick = picks.iter().find(|pick| (pick.kind, pick.ordinal) == (kind, ordinal));
            ChoicePoint { kind, options, taken: pick.map_or(0, |pick| pick.option), line: 1 }
        };
        let mut made = vec![point(ChoiceKind::SetOrder, 1, 3), point(ChoiceKind::IdOrder, 1, 3)];
        if made[0].taken == 1 {
            made.push(point(ChoiceKind::SetOrder, 2, 2));
        }
        made.push(point(ChoiceKind::Consumer, 1, 2));
        made
    }

    #[test]
    fn the_alternatives_reach_every_outcome_once() {
        let mut outcomes = Vec::new();
        let mut untried = vec![Vec::new()];
        while let Some(picks) = untried.pop() {
            let made = handler(&picks);
            outcomes.push(made.iter().map(|point| point.taken.to_string()).collect::<String>());
            untried.extend(alternatives(&made));
        }
        outcomes.sort();
        assert_eq!(outcomes, ["000", "001", "1000", "1001", "1010", "1011", "200", "201"]);
    }
}
