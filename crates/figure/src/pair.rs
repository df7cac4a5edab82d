//! Two runs as one figure: which is on the left, their titles, and their level rows.

use crate::ShownRun;
use crate::difference::Edit;
use crate::names;
use crate::omitted::{Omitted, omitted};
use crate::outline::joint;
use crate::outline::joint::{Joint, JointRows};
use crate::outline::{Column, Ending, Line, Outline, Row, RowKind};
use faultline_protocol::annotation::{Annotation, Extra};
use faultline_scenario::run::PropertyVerdict;
use faultline_text::{Text, say};
use std::ptr;
use std::sync::Arc;

/// More notes would push the steps off a phone's screen.
const OMISSIONS_MAX: usize = 2;

#[non_exhaustive]
pub struct Pair<'a> {
    /// From left to right.
    pub sides: [Side<'a>; 2],
    /// The index of the side that is the link's own run, which the playhead follows.
    pub own: usize,
    /// Empty for runs of different protocols, which share no names.
    pub lines: Vec<Line>,
    /// The index of the line that leads to the other outcome. Lines above it may differ in their labels.
    pub first_difference: Option<usize>,
    /// Whether a band marks that line.
    pub has_band: bool,
    /// The user's edits, as in a link.
    edits: Option<Arc<str>>,
}

#[non_exhaustive]
pub struct Side<'a> {
    pub run: &'a ShownRun,
    /// What only this run has: "After: Write with fencing tokens".
    pub title: Text,
    /// A note for each fault that was left out of this run. Every outlet shows them with the title.
    pub omitted: Vec<Text>,
    pub columns: Vec<Column>,
    pub rows: Vec<Row>,
}

/// The places and the titles of two runs, before their rows are chosen.
pub(crate) struct Arrangement<'a> {
    own: usize,
    pub titles: [Text; 2],
    /// `None` for runs that share no names.
    pub joint: Option<Joint<'a>>,
}

impl<'a> Arrangement<'a> {
    /// The other run is on the left, unless it is of another protocol or shows how `run` could have passed.
    pub fn of(run: &'a ShownRun, other: &'a ShownRun) -> Arrangement<'a> {
        let other = other.unedited();
        let is_related = run.scenario.shares_names_with(&other.scenario) && !run.is_empty() && !other.is_empty();
        let is_origin = run.origin().is_some_and(|origin| ptr::eq(origin, other) || origin.scenario == other.scenario);
        let is_remedy = !is_origin && fails(run) && !fails(other);
        let own = usize::from(is_related && !is_remedy);

        let renamed = names::lent_to(other, run);
        let [before, after] = placed(own, run, renamed.as_ref().unwrap_or(other));
        let titles = Edit::between(before, after).titles();
        Arrangement { own, titles, joint: is_related.then(|| Joint::of(run, own, other, is_origin)) }
    }
}

/// From left to right.
fn placed<T>(own: usize, ours: T, theirs: T) -> [T; 2] {
    if own == 0 { [ours, theirs] } else { [theirs, ours] }
}

/// For each run, the notes on the faults that it went without.
fn omissions(runs: [&ShownRun; 2]) -> [Vec<Text>; 2] {
    [0, 1].map(|side| {
        let all = omitted(runs[side], runs[1 - side]);
        let shown = if all.len() > OMISSIONS_MAX { OMISSIONS_MAX - 1 } else { all.len() };
        let mut notes: Vec<Text> = all[..shown].iter().map(Omitted::sentences).collect();
        let more = all.len() - shown;
        if more > 0 {
            notes.push(say!("{more} more faults were not injected.", "另有 {more} 个故障未注入。"));
        }
        notes
    })
}

fn fails(run: &ShownRun) -> bool {
    run.asked().is_some_and(PropertyVerdict::fails)
}

impl<'a> Pair<'a> {
    /// `outline` is that of `run`, with any rows that a host page narrates.
    pub fn of(run: &'a ShownRun, outline: &Outline, other: &'a ShownRun) -> Pair<'a> {
        let Arrangement { own, titles, joint } = Arrangement::of(run, other);
        let other = other.unedited();
        let runs = placed(own, run.unedited(), other);

        let ([left, right], lines, first_difference) = match joint.map(|joint| joint.rows(outline)) {
            Some(JointRows { sides, lines, difference, .. }) => (sides, lines, difference),
            None => {
                let annotated = names::with_claims(other, run);
                let other = annotated.as_ref().unwrap_or(other);
                let outlines = joint::unrelated(placed(own, run, other), placed(own, outline, other.outline()));
                (outlines.map(|outline| (outline.columns, outline.rows)), Vec::new(), None)
            }
        };
        let [left_title, right_title] = titles;
        let [left_omitted, right_omitted] = omissions(runs);
        let mut sides = [
            Side { run: runs[0], title: left_title, omitted: left_omitted, columns: left.0, rows: left.1 },
            Side { run: runs[1], title: right_title, omitted: right_omitted, columns: right.0, rows: right.1 },
        ];

        let without_band = Annotation::Without(Extra::Band);
        let has_band = run.figure_edits().is_none_or(|figure| !figure.annotations().contains(&without_band));
        for (index, line) in lines.iter().enumerate() {
            for (side, row) in sides.iter_mut().zip(line.rows) {
                if let Some(row) = row {
                    side.rows[row].is_quiet = line.is_equal;
                    side.rows[row].is_first_difference = has_band && first_difference == Some(index);
                }
            }
        }

        // Verdicts on different properties cannot be ranked.
        let is_comparable = Edit::between(runs[0], runs[1]).property().is_some();
        for row in sides.iter_mut().flat_map(|side| &mut side.rows) {
            row.is_neutral |= !is_comparable;
            limit_to_one_run(row);
        }

        Pair { sides, own, lines, first_difference, has_band, edits: run.scenario.figure_edits.clone() }
    }

    /// The lines that are written only once if the sides are not level. They end where the rows differ, or where
    /// a note is true of one side only.
    pub fn beginning(&self) -> &[Line] {
        let end = self.lines.iter().position(|line| self.is_parting(line)).unwrap_or(0);
        let common = &self.lines[..end.min(self.first_difference.unwrap_or(end))];
        let own_note = common.iter().position(|line| self.has_own_note(line));
        &common[..own_note.unwrap_or(common.len())]
    }

    fn has_own_note(&self, line: &Line) -> bool {
        let narration = |side: usize| {
            let Side { run, rows, .. } = &self.sides[side];
            Some(run.scene(rows.get(line.rows[side]?)?.event).narration)
        };
        match self.notes(line.rows) {
            [None, None] => false,
            [Some(left), Some(right)] => left != right,
            // Equal rows may hide a difference, such as the key that a timer's retry will carry.
            _ => narration(0) != narration(1),
        }
    }

    /// A fold only summarises, so two that differ do not part the runs. A verdict and its cause belong to one run.
    fn is_parting(&self, line: &Line) -> bool {
        let mut rows = self.sides.iter().zip(line.rows).filter_map(|(side, row)| side.rows.get(row?));
        rows.any(|row| row.is_verdict() || row.is_culprit || (!line.is_equal && row.kind != RowKind::Fold))
    }

    /// Of two equal rows, the side and the index of the one that stands for both: the one with a note, or else the own.
    pub fn representative(&self, rows: [Option<usize>; 2]) -> Option<(usize, usize)> {
        let notes = self.notes(rows);
        let other = 1 - self.own;
        let side = if notes[self.own].is_none() && notes[other].is_some() { other } else { self.own };
        Some((side, rows[side]?))
    }

    fn notes(&self, rows: [Option<usize>; 2]) -> [Option<&Text>; 2] {
        [0, 1].map(|side| self.sides[side].rows.get(rows[side]?)?.note.as_ref())
    }

    /// A side's run with the names that the user has given to its nodes. `None` if there are no edits.
    pub fn renamed(&self, side: usize) -> Option<ShownRun> {
        if side != self.own && self.lines.is_empty() {
            return None;
        }
        Some(self.sides[side].run.with_figure_edits(Some(self.edits.clone()?)))
    }
}

/// Beside a failure, a bare ✓ would read as the proof of a fix.
fn limit_to_one_run(row: &mut Row) {
    if row.kind == RowKind::Verdict(Ending::Holds) {
        row.details.insert(0, Text::new("In this run", "仅就本次运行而言"));
        let sentence = &row.sentence;
        row.sentence = say!("In this run: {sentence}", "本次运行：{}", sentence.zh);
    }
}
