//! The rows of two runs of one protocol: each also shows what the other does, in the same columns.

use super::alignment::{self, Line};
use super::annotations::{self, Annotations};
use super::editing::{Drawn, Layer, Unapplied};
use super::exchanges::Traffic;
use super::order::Item;
use super::sheet::Sheet;
use super::{Column, Outline, Row, Source, columns, selection};
use crate::run::Run;
use faultline_protocol::annotation::Figure;
use faultline_sim::trace::NodeId;

/// Two runs from left to right, before they are drawn.
pub struct Joint<'a> {
    /// The link's own run, with the user's edits.
    edited: &'a Run,
    /// Without the user's edits.
    runs: [&'a Run; 2],
    own: usize,
    /// The other run's outline, if it takes its figure from the own one.
    inherited: Option<Outline>,
}

/// What a [`Joint`] shows.
#[non_exhaustive]
pub struct JointRows {
    pub sides: [(Vec<Column>, Vec<Row>); 2],
    pub lines: Vec<Line>,
    /// The index of a line.
    pub first_difference: Option<usize>,
}

impl<'a> Joint<'a> {
    /// `own` is the side of `run`. Unless the other run is its origin or has annotations, it takes the figure of `run`.
    pub fn of(run: &'a Run, own: usize, other: &'a Run, is_origin: bool) -> Joint<'a> {
        let unedited = run.unedited();
        let other = other.unedited();
        let has_figure = is_origin || annotations::written_for(other).is_some();
        let inherited = if has_figure { None } else { Some(Outline::inheriting(other, unedited)) };

        let runs = if own == 0 { [unedited, other] } else { [other, unedited] };
        Joint { edited: run, runs, own, inherited }
    }

    /// `outline` is that of the own run, with any rows that a host page narrates.
    pub fn rows(&self, outline: &Outline) -> JointRows {
        let figure = self.edited.figure_edits();
        let own = self.runs[self.own];
        let unedited = figure.map(|_| Outline::build(own, &outline.basis, &outline.opened, &outline.narrated));
        let outlines = self.outlines(unedited.as_ref().unwrap_or(outline));
        let sources = [0, 1].map(|side| outlines[side].source(self.runs[side]));
        let layers = figure.map(|figure| self.layers(sources, figure));

        let sides = joint(sources, outlines, layers.as_ref()).map(|drawn| {
            let (columns, rows, _) = drawn.shown();
            (columns, rows)
        });
        let rows = [0, 1].map(|side| (sources[side], &sides[side].1[..]));
        let lines = alignment::lines(rows);
        let first_difference = alignment::first_difference(rows, &lines);
        JointRows { sides, lines, first_difference }
    }

    /// The same rows for the editor, and the edits that do not apply.
    pub fn sheets(&self) -> (Vec<Sheet>, Vec<Unapplied>) {
        let none = Figure::default();
        let figure = self.edited.figure_edits().unwrap_or(&none);
        let outlines = self.outlines(self.runs[self.own].outline());
        let sources = [0, 1].map(|side| outlines[side].source(self.runs[side]));

        let mut sheets = Vec::new();
        let mut unapplied = Vec::new();
        for (side, drawn) in joint(sources, outlines, Some(&self.layers(sources, figure))).into_iter().enumerate() {
            unapplied.extend(drawn.unapplied.iter().cloned());
            sheets.push(Sheet::of(sources[side], drawn, figure, side != self.own));
        }
        (sheets, unapplied)
    }

    fn outlines<'o>(&'o self, own: &'o Outline) -> [&'o Outline; 2] {
        let theirs = self.inherited.as_ref().unwrap_or_else(|| self.runs[1 - self.own].outline());
        if self.own == 0 { [own, theirs] } else { [theirs, own] }
    }

    fn layers<'f>(&self, sources: [Source; 2], figure: &'f Figure) -> [Layer<'f>; 2] {
        [0, 1].map(|side| match side == self.own {
            true => Layer::own(sources[side], figure),
            false => Layer::other(sources[side], sources[self.own], figure),
        })
    }
}

/// The columns and rows of both runs, when each also shows what the other does.
fn joint(sources: [Source; 2], outlines: [&Outline; 2], layers: Option<&[Layer; 2]>) -> [Drawn; 2] {
    let mut annotations =
        [0, 1].map(|own| with_rows_of(sources[own], outlines[own], sources[1 - own], outlines[1 - own]));
    let traffic = sources.map(Traffic::of);
    let plans = [0, 1].map(|own| {
        let plan = match layers {
            Some(layers) => layers[own].plan(sources[own], &traffic[own], &mut annotations[own], &[]),
            None => selection::plan(sources[own].showing(&annotations[own]), &traffic[own], &[]),
        };
        let columns = columns::of(sources[own].showing(&annotations[own]), &plan.parts);
        (plan, columns)
    });

    let names = common_columns(sources, [&plans[0].1, &plans[1].1]);
    [0, 1].map(|own| {
        let topology = &sources[own].run.topology;
        let nodes = |names: &Vec<&str>| names.iter().filter_map(|name| topology.named(name)).collect::<Vec<NodeId>>();
        let groups: Vec<Vec<NodeId>> = names.iter().map(nodes).filter(|nodes| !nodes.is_empty()).collect();
        annotations[own].columns = groups.concat();
        annotations[own].groups = groups;
        if let Some(layers) = layers {
            return layers[own].compose(sources[own], &traffic[own], annotations[own].clone(), &plans[own].0);
        }

        let (columns, rows) = super::compose(sources[own].showing(&annotations[own]), &traffic[own], &plans[own].0);
        Drawn { columns, rows, unapplied: Vec::new() }
    })
}

/// A run's annotations, with the counterparts of the other's rows up to its own failure.
fn with_rows_of(source: Source, outline: &Outline, other: Source, theirs: &Outline) -> Annotations {
    let end = source.invariant_violation().map(|violation| violation.max(source.last));
    let is_new = |item: &Item| {
        outline.rows.iter().all(|row| row.items.iter().all(|own| own.whole() != item.whole()))
            && end.is_none_or(|end| source.event_of(*item) <= end)
            && !source.omits(*item)
    };
    let twins = theirs.rows.iter().flat_map(Row::named_items).filter_map(|item| other.counterpart(item, source));

    let mut annotations = source.annotations.clone();
    annotations.paired = twins.filter(is_new).collect();

    // A fold's text is about all that it has hidden.
    for rows in outline.rows.windows(2) {
        let Some(fold) = rows[0].fold.as_ref().filter(|_| rows[0].number.is_none()) else { continue };
        if annotations.paired.iter().any(|item| fold.events.contains(&source.event_of(*item))) {
            annotations.folds.0.retain(|(item, _)| !rows[1].items.contains(item));
            annotations.plain_folds.extend(rows[1].items.first());
        }
    }
    annotations
}

/// The names of the nodes, in the left run's order. They share a column only if they do in each run that has them.
fn common_columns(sources: [Source; 2], columns: [&Vec<Column>; 2]) -> Vec<Vec<&'static str>> {
    let names = |side: usize, column: &Column| -> Vec<&'static str> {
        column.nodes.iter().map(|node| sources[side].run.topology.nodes[node.index()].name).collect()
    };
    let [left, right] = [0, 1].map(|side| columns[side].iter().map(|column| names(side, column)).collect::<Vec<_>>());

    let mut order = left.concat();
    let mut next = 0;
    for name in right.concat() {
        let position = order.iter().position(|own| *own == name).unwrap_or_else(|| {
            order.insert(next, name);
            next
        });
        next = position + 1;
    }

    let are_together = |one: &str, other: &str| {
        let agrees = |side: usize, groups: &[Vec<&str>]| {
            let is_missing = [one, other].iter().any(|name| sources[side].run.topology.named(name).is_none());
            let [one, other] = [one, other].map(|name| groups.iter().position(|group| group.contains(&name)));
            (is_missing, one == other, one.is_some())
        };
        let sides = [agrees(0, &left), agrees(1, &right)];
        sides.iter().all(|(is_missing, is_same, _)| *is_missing || *is_same)
            && sides.iter().any(|(_, is_same, has_column)| *is_same && *has_column)
    };
    order.chunk_by(|one, other| are_together(one, other)).map(<[_]>::to_vec).collect()
}
