//! Two runs as one figure.
//!
//! [`choice`] decides once which events have rows, and [`columns`] which nodes have columns. Both runs are drawn from
//! that, and end in the same [property](super::closing). [`lines`] puts their rows level, and [`band`] marks one line.
//!
//! - An event that happens in both runs has a row in both or in neither, even if a setting changes its message's kind.
//! - After a setting, the band appears only if the ending differs. Another label or time is not enough.
//! - After their common property, both sides end in the others that fail, and then in the measures. If neither the
//!   verdicts nor the measures differ, they give the nodes' final states that do. Runs of different protocols share
//!   only the property.

mod band;
mod choice;
mod columns;
mod lines;

pub use lines::Line;

use super::annotations;
use super::closing::Closing;
use super::editing::{Drawn, Layer, Unapplied};
use super::matching::Matching;
use super::sheet::Sheet;
use super::{Column, Outline, Row, Source};
use crate::ShownRun;
use crate::difference::Edit;
use choice::Choice;
use faultline_protocol::annotation::Figure;

/// Two runs of one protocol from left to right, before they are drawn.
pub struct Joint<'a> {
    /// The link's own run, with the user's edits.
    edited: &'a ShownRun,
    /// Without the user's edits.
    runs: [&'a ShownRun; 2],
    own: usize,
    /// The other run's outline, if it takes its figure from the own one.
    inherited: Option<Outline>,
    edit: Edit<'a>,
    closings: Option<[Closing; 2]>,
}

/// What a [`Joint`] shows.
#[non_exhaustive]
pub struct JointRows {
    pub sides: [(Vec<Column>, Vec<Row>); 2],
    pub lines: Vec<Line>,
    /// The index of the line that leads to the other outcome.
    pub difference: Option<usize>,
}

impl<'a> Joint<'a> {
    /// `own` is the side of `run`. Unless the other run is its origin or has annotations, it takes the figure of `run`.
    pub fn of(run: &'a ShownRun, own: usize, other: &'a ShownRun, is_origin: bool) -> Joint<'a> {
        let unedited = run.unedited();
        let other = other.unedited();
        let has_figure = is_origin || annotations::written_for(other).is_some();
        let inherited = if has_figure { None } else { Some(Outline::inheriting(other, unedited)) };

        let runs = if own == 0 { [unedited, other] } else { [other, unedited] };
        let edit = Edit::between(runs[0], runs[1]);
        Joint { edited: run, runs, own, inherited, closings: Closing::of_pair(&edit), edit }
    }

    /// `outline` is that of the own run, with any rows that a host page narrates.
    pub fn rows(&self, outline: &Outline) -> JointRows {
        let figure = self.figure();
        let figure = figure.as_ref();
        let own = self.runs[self.own];
        let unedited = figure.map(|_| Outline::build(own, &outline.basis, &outline.opened, &outline.narrated));
        let outlines = self.outlines(unedited.as_ref().unwrap_or(outline));
        let matching = Matching::of(self.sources(outlines));
        let layers = figure.map(|figure| self.layers(matching.sources, figure));

        let sides = draw(&matching, outlines, layers.as_ref()).map(|drawn| {
            let (columns, rows, _) = drawn.shown();
            (columns, rows)
        });
        let rows = [&sides[0].1[..], &sides[1].1[..]];
        let lines = lines::of(&matching, rows);
        let difference = band::line(&matching, &self.edit, rows, &lines);
        JointRows { sides, lines, difference }
    }

    /// The same rows for the editor, and the edits that do not apply.
    pub fn sheets(&self) -> (Vec<Sheet>, Vec<Unapplied>) {
        let figure = &self.figure().unwrap_or_default();
        let outlines = self.outlines(self.runs[self.own].outline());
        let matching = Matching::of(self.sources(outlines));
        let layers = self.layers(matching.sources, figure);

        let mut sheets = Vec::new();
        let mut unapplied = Vec::new();
        for (side, drawn) in draw(&matching, outlines, Some(&layers)).into_iter().enumerate() {
            unapplied.extend(drawn.unapplied.iter().cloned());
            sheets.push(Sheet::of(matching.sources[side], drawn, figure, side != self.own));
        }
        (sheets, unapplied)
    }

    fn figure(&self) -> Option<Figure> {
        self.edited.figure_edits_beside(Some(self.runs[1 - self.own]))
    }

    fn outlines<'o>(&'o self, own: &'o Outline) -> [&'o Outline; 2] {
        let theirs = self.inherited.as_ref().unwrap_or_else(|| self.runs[1 - self.own].outline());
        if self.own == 0 { [own, theirs] } else { [theirs, own] }
    }

    fn sources<'o>(&'o self, outlines: [&'o Outline; 2]) -> [Source<'o>; 2] {
        [0, 1].map(|side| Source {
            closing: self.closings.as_ref().map(|closings| &closings[side]),
            ..outlines[side].source(self.runs[side])
        })
    }

    fn layers<'f>(&self, sources: [Source; 2], figure: &'f Figure) -> [Layer<'f>; 2] {
        [0, 1].map(|side| {
            if side == self.own {
                Layer::own(sources[side], Some(sources[1 - side]), figure)
            } else {
                Layer::other(sources[side], sources[self.own], figure)
            }
        })
    }
}

fn draw(matching: &Matching, outlines: [&Outline; 2], layers: Option<&[Layer; 2]>) -> [Drawn; 2] {
    let Matching { sources, traffic, .. } = matching;
    let wanted = layers.map_or([&[][..]; 2], |layers| layers.each_ref().map(Layer::kept));
    let (Choice { annotations, .. }, plans) = Choice::of(matching, outlines, wanted);

    let needed = [0, 1].map(|side| super::columns::of(sources[side].showing(&annotations[side]), &plans[side].parts));
    let groups = columns::common(*sources, needed.each_ref());

    [0, 1].map(|side| {
        let source = sources[side];
        let mut annotations = annotations[side].clone();
        annotations.set_columns(&groups[side]);
        if source.is_neutral() {
            annotations.culprit = None;
        }
        if let Some(layers) = layers {
            return layers[side].compose(source, &traffic[side], annotations, &plans[side]);
        }

        let (columns, rows) = super::compose(source.showing(&annotations), &traffic[side], &plans[side]);
        Drawn { columns, rows, unapplied: Vec::new() }
    })
}

/// Runs of different protocols share only the property in which they end. `outlines` are theirs, from left to right.
pub(crate) fn unrelated(runs: [&ShownRun; 2], outlines: [&Outline; 2]) -> [Outline; 2] {
    let closings = Closing::of_pair(&Edit::between(runs[0].unedited(), runs[1].unedited()));
    [0, 1].map(|side| match &closings {
        Some(closings) if !runs[side].is_empty() => {
            Outline { closing: Some(closings[side].clone()), ..outlines[side].clone() }.redrawn(runs[side])
        }
        _ => outlines[side].clone(),
    })
}

impl Outline {
    /// The same outline with the columns that it would have in a pair, for a page that switches between two runs.
    #[must_use]
    pub fn with_columns_of(&self, run: &ShownRun, other: &ShownRun) -> Outline {
        if !run.scenario.shares_names_with(&other.scenario) || run.is_empty() || other.is_empty() {
            return self.clone();
        }

        // Either run must arrive at the same order.
        let [ours, theirs] = [run, other].map(|it| (it.failed().is_none(), it.digest.0));
        let own = usize::from(ours > theirs);
        let runs = if own == 0 { [run, other] } else { [other, run] };
        let groups = columns::common(runs.map(|it| it.outline().source(it)), runs.map(|it| &it.outline().columns));
        Outline { groups: groups[own].clone(), ..self.clone() }.redrawn(run)
    }
}
