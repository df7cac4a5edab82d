//! Puts the rows of two runs of one protocol level with each other.

use crate::outline::matching::Matching;
use crate::outline::{Row, RowKind};

/// What two runs show at one height.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Line {
    /// The index of each run's row, if it has one here.
    pub rows: [Option<usize>; 2],
    /// Whether both runs do the same here.
    pub is_equal: bool,
}

/// Rows without a counterpart stand beside each other, in their order. The verdicts are level if they come last.
pub(super) fn of(matching: &Matching, sides: [&[Row]; 2]) -> Vec<Line> {
    let ends = sides.map(|rows| rows.len() - usize::from(rows.last().is_some_and(Row::is_verdict)));
    let mut lines = Vec::new();
    let mut next = [0, 0];
    for matched in matches(matching, sides).into_iter().map(Some).chain([None]) {
        let until = matched.unwrap_or(ends);

        // A fold stays just above the row that it leads to.
        let folds = [0, 1].map(|side| {
            let above = until[side].checked_sub(1)?;
            (above >= next[side] && sides[side][above].kind == RowKind::Fold).then_some(above)
        });
        let [left, right] = [0, 1].map(|side| next[side]..folds[side].unwrap_or(until[side]));
        for offset in 0..left.len().max(right.len()) {
            lines.push(line(matching, sides, [left.clone().nth(offset), right.clone().nth(offset)]));
        }

        if folds != [None, None] {
            lines.push(line(matching, sides, folds));
        }
        if let Some(rows) = matched {
            lines.push(line(matching, sides, rows.map(Some)));
        }
        next = until.map(|row| row + 1);
    }

    let verdicts = [0, 1].map(|side| Some(ends[side]).filter(|end| *end < sides[side].len()));
    if verdicts != [None, None] {
        lines.push(line(matching, sides, verdicts));
    }
    lines
}

fn line(matching: &Matching, sides: [&[Row]; 2], rows: [Option<usize>; 2]) -> Line {
    let is_equal = rows[0].zip(rows[1]).is_some_and(|(was, is)| are_equal(matching, &sides[0][was], &sides[1][is]));
    Line { rows, is_equal }
}

fn are_equal(matching: &Matching, left: &Row, right: &Row) -> bool {
    let [one, other] = matching.sources;
    let Some((item, twin)) = left.items.first().zip(right.items.first()) else {
        return left.kind == right.kind && left.sentence == right.sentence;
    };

    let is_alike = one.is_like(*item, other, *twin) && left.subject == right.subject && left.leg() == right.leg();
    one.is_near(left.begins, right.begins) && (is_alike || left.sentence == right.sentence)
}

/// A longest common subsequence of the rows.
fn matches(matching: &Matching, [left, right]: [&[Row]; 2]) -> Vec<[usize; 2]> {
    let twins: Vec<Vec<_>> =
        left.iter().map(|row| row.named_items().filter_map(|item| matching.twin(0, item)).collect()).collect();
    let is_match = |was: usize, is: usize| right[is].items.iter().any(|item| twins[was].contains(item));

    let mut lengths = vec![vec![0_u32; right.len() + 1]; left.len() + 1];
    for was in (0..left.len()).rev() {
        for is in (0..right.len()).rev() {
            let skipping = lengths[was + 1][is].max(lengths[was][is + 1]);
            lengths[was][is] = skipping.max(lengths[was + 1][is + 1] + u32::from(is_match(was, is)));
        }
    }

    let mut matches = Vec::new();
    let mut was = 0;
    let mut is = 0;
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
