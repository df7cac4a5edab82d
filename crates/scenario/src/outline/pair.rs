//! Two runs as one figure: the same columns, level rows, and the first difference.

use super::alignment::{self, Line};
use super::annotations::{self, Annotations};
use super::draft::{Draft, Sheet};
use super::editing::{Drawn, Layer};
use super::exchanges::Traffic;
use super::order::Item;
use super::{Column, Outline, Row, Source, columns, selection};
use crate::edits::Edit;
use crate::run::Run;
use faultline_protocol::annotation::Figure;
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use std::ptr;
use std::sync::Arc;

#[non_exhaustive]
pub struct Pair<'a> {
    /// From left to right.
    pub sides: [Side<'a>; 2],
    /// The index of the side that is the link's own run, which the playhead follows.
    pub own: usize,
    /// Empty for runs of different protocols, which share no names.
    pub lines: Vec<Line>,
    /// The index of a line.
    pub first_difference: Option<usize>,
    /// The user's edits, as in a link.
    edits: Option<Arc<str>>,
}

#[non_exhaustive]
pub struct Side<'a> {
    pub run: &'a Run,
    /// What only this run has: "Before: Lease = 30 s".
    pub title: Text,
    pub columns: Vec<Column>,
    pub rows: Vec<Row>,
}

/// Two runs from left to right, before they are drawn.
struct Runs<'a> {
    /// Without the user's edits.
    runs: [&'a Run; 2],
    own: usize,
    is_related: bool,
    titles: [Text; 2],
    /// The other run's outline, if it takes its figure from the own one.
    inherited: Option<Outline>,
}

impl<'a> Runs<'a> {
    /// The other run is on the left, unless it is of another protocol or shows how `run` could have passed.
    fn of(run: &'a Run, other: &'a Run) -> Runs<'a> {
        let edited = run;
        let [run, other] = [run, other].map(Run::unedited);
        let is_related = run.scenario.shares_names_with(&other.scenario) && !run.is_empty() && !other.is_empty();
        let is_origin = run.origin().is_some_and(|origin| ptr::eq(origin, other) || origin.scenario == other.scenario);
        let is_remedy = !is_origin && run.failed().is_some() && other.failed().is_none();
        let own = usize::from(is_related && !is_remedy);
        let runs = if own == 0 { [run, other] } else { [other, run] };
        let titles = Edit::between(runs[0], runs[1]).titles().map(|title| edited.renamed(&title));

        // A run that nobody has annotated takes its figure from this one.
        let has_figure = is_origin || !is_related || annotations::written_for(other).is_some();
        let inherited = (!has_figure).then(|| Outline::inheriting(other, run));
        Runs { runs, own, is_related, titles, inherited }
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

impl<'a> Pair<'a> {
    /// `outline` is that of `run`, with any rows that a host page narrates.
    pub fn of(run: &'a Run, outline: &Outline, other: &'a Run) -> Pair<'a> {
        let both = Runs::of(run, other);
        let Runs { runs, own, .. } = both;
        let edits = run.scenario.values.figure_edits().cloned();
        let side =
            |index: usize, (columns, rows)| Side { run: runs[index], title: both.titles[index].clone(), columns, rows };
        if !both.is_related {
            let outlines = both.outlines(outline);
            let sides = [0, 1].map(|index| side(index, (outlines[index].columns.clone(), unmarked(outlines[index]))));
            return Pair { sides, own, lines: Vec::new(), first_difference: None, edits };
        }

        let figure = run.figure_edits();
        let unedited = figure.map(|_| Outline::build(runs[own], &outline.basis, &outline.opened, &outline.narrated));
        let outlines = both.outlines(unedited.as_ref().unwrap_or(outline));
        let sources = [0, 1].map(|index| outlines[index].source(runs[index]));
        let layers = figure.map(|figure| both.layers(sources, figure));

        let [left, right] = joint(sources, outlines, layers.as_ref()).map(|drawn| {
            let (columns, rows, _) = drawn.shown();
            (columns, rows)
        });
        let mut sides = [side(0, left), side(1, right)];
        let rows = [0, 1].map(|index| (sources[index], &sides[index].rows[..]));
        let lines = alignment::lines(rows);
        let first_difference = alignment::first_difference(rows, &lines);

        for line in lines.iter().filter(|line| line.is_equal) {
            for (side, row) in sides.iter_mut().zip(line.rows) {
                row.into_iter().for_each(|row| side.rows[row].is_quiet = true);
            }
        }
        Pair { sides, own, lines, first_difference, edits }
    }

    /// A side's run with the names that the user has given to its nodes. `None` if there are no edits.
    pub fn renamed(&self, side: usize) -> Option<Run> {
        let edits = self.edits.clone().filter(|_| side == self.own || !self.lines.is_empty())?;
        Some(self.sides[side].run.with_figure_edits(Some(edits)))
    }

    /// `None` for runs of different protocols, of which only the own one can be edited.
    pub(super) fn draft(run: &Run, other: &Run, figure: &Figure) -> Option<Draft> {
        let both = Some(Runs::of(run, other)).filter(|both| both.is_related)?;
        let outlines = both.outlines(run.unedited().outline());
        let sources = [0, 1].map(|index| outlines[index].source(both.runs[index]));

        let drawn = joint(sources, outlines, Some(&both.layers(sources, figure)));
        let unapplied = drawn.iter().flat_map(|side| side.unapplied.clone()).collect();
        let sheet = |(side, drawn): (usize, Drawn)| {
            Sheet::of(sources[side], drawn, figure, both.titles[side].clone(), side != both.own)
        };
        Some(Draft { sheets: drawn.into_iter().enumerate().map(sheet).collect(), unapplied })
    }
}

fn unmarked(outline: &Outline) -> Vec<Row> {
    outline.rows.iter().map(|row| Row { is_first_difference: false, ..row.clone() }).collect()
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
