//! Finds the difference that leads to the other outcome.

use super::Line;
use crate::difference::Edit;
use crate::outline::matching::Matching;
use crate::outline::order::Item;
use crate::outline::{Row, Source};
use faultline_sim::fault::Fault;
use faultline_sim::trace::{MessageIndex, StepKind};

/// The index of its line. An added or removed fault is the difference, whatever follows from it.
pub(super) fn line(matching: &Matching, edit: &Edit, rows: [&[Row]; 2], lines: &[Line]) -> Option<usize> {
    let (side, faults) = if edit.added.is_empty() { (0, &edit.removed) } else { (1, &edit.added) };
    if !faults.is_empty() && (side == 1 || edit.settings.is_empty()) {
        let source = matching.sources[side];
        return lines
            .iter()
            .position(|line| line.rows[side].is_some_and(|row| injects(source, &rows[side][row], faults)));
    }

    if edit.has_same_ending() {
        return None;
    }
    lines.iter().position(|line| {
        let [left, right] = [0, 1].map(|side| line.rows[side].map(|row| &rows[side][row]));
        !line.is_equal && (diverges(matching, 0, left, right) || diverges(matching, 1, right, left))
    })
}

fn injects(source: Source, row: &Row, faults: &[&Fault]) -> bool {
    row.items.iter().any(|item| match *item {
        Item::Send(message) | Item::End(message, _) => {
            let fault = faults.iter().find(|fault| fault.message() == Some(source.message(message).name));
            // The first delivery of a duplicated message is as it was.
            fault.is_some_and(|it| !matches!(it, Fault::Duplicate { .. }) || has_second_delivery(source, row, message))
        }
        Item::Local(event) => match source.kind(event) {
            StepKind::Inject(index) => {
                source.run.scenario.faults.get(usize::from(index)).is_some_and(|fault| faults.contains(&fault))
            }
            _ => false,
        },
        Item::Expiry(_) | Item::Verdict(_) => false,
    })
}

fn has_second_delivery(source: Source, row: &Row, message: MessageIndex) -> bool {
    source.ends(message).skip(1).any(|end| row.items.contains(&Item::End(message, end)))
}

/// Whether a row differs from the one `beside` it by more than its label and its time.
fn diverges(matching: &Matching, side: usize, row: Option<&Row>, beside: Option<&Row>) -> bool {
    let Some(row) = row else { return false };
    let own = matching.sources[side];
    let other = matching.sources[1 - side];
    let twins: Vec<(Item, Option<Item>)> = row.named_items().map(|item| (item, matching.twin(side, item))).collect();
    let is_level =
        beside.is_some_and(|it| twins.iter().any(|(_, twin)| twin.is_some_and(|twin| it.items.contains(&twin))));

    twins.into_iter().any(|(item, twin)| match twin {
        Some(twin) => {
            let has_moved = !is_level && !own.is_near(own.at(own.event_of(item)), other.at(other.event_of(twin)));
            has_moved || matching.goes_differently(side, item)
        }
        // A broadcast to one more node is still the same step.
        None => !is_level,
    })
}
