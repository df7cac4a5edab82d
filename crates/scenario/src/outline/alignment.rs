//! Puts the rows of two runs of one protocol level with each other, by the names of their events.

use super::{Row, RowKind, Source};
use crate::edits::fail_alike;

/// What two runs show at one height.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Line {
    /// The index of each run's row, if it has one here.
    pub rows: [Option<usize>; 2],
    /// Whether both runs do the same here.
    pub is_equal: bool,
}

/// A run with its rows.
pub(super) type Side<'a> = (Source<'a>, &'a [Row]);

/// Rows without a counterpart stand beside each other, in their order. The verdicts are level if they come last.
pub(super) fn lines(sides: [Side; 2]) -> Vec<Line> {
    let ends = sides.map(|(_, rows)| rows.len() - usize::from(rows.last().is_some_and(Row::is_verdict)));
    let mut lines = Vec::new();
    let mut next = [0, 0];
    for matched in matches(sides).into_iter().map(Some).chain([None]) {
        let until = matched.unwrap_or(ends);

        // A fold stays just above the row that it leads to.
        let folds = [0, 1].map(|side| {
            let above = until[side].checked_sub(1).filter(|above| *above >= next[side]);
            above.filter(|above| sides[side].1[*above].kind == RowKind::Fold)
        });
        let [left, right] = [0, 1].map(|side| next[side]..folds[side].unwrap_or(until[side]));
        for offset in 0..left.len().max(right.len()) {
            lines.push(line(sides, [left.clone().nth(offset), right.clone().nth(offset)]));
        }

        lines.extend((folds != [None, None]).then(|| line(sides, folds)));
        lines.extend(matched.map(|rows| line(sides, rows.map(Some))));
        next = until.map(|row| row + 1);
    }

    let verdicts = [0, 1].map(|side| Some(ends[side]).filter(|end| *end < sides[side].1.len()));
    lines.extend((verdicts != [None, None]).then(|| line(sides, verdicts)));
    lines
}

/// The first line at which the runs do something else. A fold only summarises, so it is never that.
pub(super) fn first_difference(sides: [Side; 2], lines: &[Line]) -> Option<usize> {
    let is_fold = |side: usize, row: Option<usize>| row.is_none_or(|row| sides[side].1[row].kind == RowKind::Fold);
    let are_folds = |line: &Line| is_fold(0, line.rows[0]) && is_fold(1, line.rows[1]);
    lines.iter().position(|line| !line.is_equal && !are_folds(line))
}

/// The row of an edited run to mark: the first that its origin does not have, or that follows one which the edit has removed.
pub(super) fn first_different_row(origin: Side, edited: Side) -> Option<usize> {
    let (source, rows) = edited;
    let occurs_in = |row: &Row, own: Source, other: Source| {
        row.items.first().is_some_and(|item| {
            let twin = own.counterpart(*item, other).filter(|twin| own.is_like(*item, other, *twin));
            twin.is_some_and(|twin| own.is_near(own.at(own.event_of(*item)), other.at(other.event_of(twin))))
        })
    };
    // One figure may show an event that the other run has too, without a row.
    let differs = |line: &&Line| match line.rows {
        _ if line.is_equal => false,
        [was, is] => [(was, origin, source), (is, edited, origin.0)].into_iter().any(|(row, (own, rows), other)| {
            row.is_some_and(|row| rows[row].kind != RowKind::Fold && !occurs_in(&rows[row], own, other))
        }),
    };

    let lines = lines([origin, edited]);
    let first = lines.iter().position(|line| differs(&line))?;
    lines[first..].iter().filter_map(|line| line.rows[1]).find(|row| rows[*row].kind != RowKind::Fold)
}

fn line(sides: [Side; 2], rows: [Option<usize>; 2]) -> Line {
    let [(one, left), (other, right)] = sides;
    let is_equal =
        |(left, right): (&Row, &Row)| match (&left.kind, &right.kind, left.items.first(), right.items.first()) {
            (RowKind::Verdict(_), RowKind::Verdict(_), ..) => fail_alike(one.run, other.run),
            (RowKind::Fold, RowKind::Fold, ..) => left.label == right.label,
            (.., Some(item), Some(twin)) => {
                let is_alike =
                    one.is_like(*item, other, *twin) && left.subject == right.subject && left.leg() == right.leg();
                one.is_near(left.begins, right.begins) && (is_alike || left.sentence == right.sentence)
            }
            _ => false,
        };
    Line { rows, is_equal: rows[0].zip(rows[1]).map(|(was, is)| (&left[was], &right[is])).is_some_and(is_equal) }
}

/// A longest common subsequence of the rows.
fn matches([(one, left), (other, right)]: [Side; 2]) -> Vec<[usize; 2]> {
    let twins: Vec<Vec<_>> =
        left.iter().map(|row| row.named_items().filter_map(|item| one.counterpart(item, other)).collect()).collect();
    let is_match = |was: usize, is: usize| right[is].items.iter().any(|item| twins[was].contains(item));

    let mut lengths = vec![vec![0_u32; right.len() + 1]; left.len() + 1];
    for was in (0..left.len()).rev() {
        for is in (0..right.len()).rev() {
            let skipping = lengths[was + 1][is].max(lengths[was][is + 1]);
            lengths[was][is] = skipping.max(lengths[was + 1][is + 1] + u32::from(is_match(was, is)));
        }
    }

    let mut matches = Vec::new();
    let [mut was, mut is] = [0, 0];
    while was < left.len() && is < right.len() {
        if is_match(was, is) && lengths[was][is] == lengths[was + 1][is + 1] + 1 {
            matches.push([was, is]);
            was += 1;
            is += 1;
        } else if lengths[was + 1][is] >= lengths[was][is + 1] {
            was += 1;
        } else {
            is += 1;
        }
    }
    matches
}
