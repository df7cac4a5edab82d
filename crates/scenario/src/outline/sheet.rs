//! A run's rows as the editor needs them: with the hidden rows, and with the name by which an edit refers to each.

use super::editing::{self, Drawn, Layer, Reason, Unapplied};
use super::order::Item;
use super::{Leg, Outline, Row, RowKind, Source};
use crate::figure_edits::{BESIDE, single};
use crate::naming::Naming;
use crate::run::Run;
use faultline_protocol::annotation::{Annotation, Figure, Name};
use faultline_text::{Text, say};

/// The most messages of one fold that are offered.
const FOLDED_MAX: usize = 24;

#[non_exhaustive]
pub struct Sheet {
    /// Empty unless it is a side of a pair.
    pub title: Text,
    pub outline: Outline,
    /// For each column, the ID and the name of each of its nodes.
    pub nodes: Vec<Vec<(Name, Text)>>,
    /// One for each row.
    pub handles: Vec<Handle>,
}

/// What can be edited about a row.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Handle {
    /// A fold has the name of the row below it. The verdict has none.
    pub name: Option<Name>,
    /// The part of its label that the user can replace.
    pub label: Option<Text>,
    pub can_hide: bool,
    /// Whether it has a note or is a fold without the user's doing, so that removing that takes an edit.
    pub has_own_text: bool,
    /// For [`Annotation::RowDigest`].
    pub digest: u16,
    /// The messages behind it that could have a row, with their labels.
    pub folded: Vec<(Name, Text)>,
}

/// The sheet of a run that is shown alone, and the edits that do not apply to it.
pub fn alone(run: &Run) -> (Sheet, Vec<Unapplied>) {
    let none = Figure::default();
    let figure = run.figure_edits().unwrap_or(&none);
    let outline = run.unedited().outline();
    let source = outline.source(run);
    let drawn = Layer::own(source, figure).draw(source, &[]);

    let mut unapplied = drawn.unapplied.clone();
    for edit in figure.annotations().iter().flat_map(single) {
        if is_about_other_run(&edit) && !matches!(edit, Annotation::RowDigest(..)) {
            unapplied.push(Unapplied { edit, reason: Reason::Unpaired });
        }
    }
    (Sheet::of(source, drawn, figure, false), unapplied)
}

/// Whether an edit names a row of the other run of a pair.
pub fn is_about_other_run(edit: &Annotation) -> bool {
    editing::of_other_run(edit).is_some()
}

impl Sheet {
    pub(super) fn of(source: Source, drawn: Drawn, figure: &Figure, is_other: bool) -> Sheet {
        let Drawn { columns, rows, .. } = drawn;
        let naming = Naming::of(source.run, figure.annotations());
        let source = source.named(naming.as_deref());
        let name = |item: Item| match source.name_of(item) {
            name if is_other => format!("{BESIDE}{name}").into(),
            name => name,
        };

        let handle = |(index, row): (usize, &Row)| {
            let is_fold = row.kind == RowKind::Fold;
            let item = if is_fold { rows.get(index + 1).and_then(leading_item) } else { leading_item(row) };

            let own_name = item.map(name);
            let written = figure.annotations().iter().rev().find_map(|edit| match edit {
                Annotation::Label(row, label) if Some(row) == own_name.as_ref() => Some(label.clone()),
                _ => None,
            });
            let label = item.filter(|item| !is_fold && source.can_relabel(*item)).map(|_| match &row.kind {
                RowKind::Messages(arrow) => written.unwrap_or_else(|| source.summary(&arrow.messages)),
                _ => row.label.clone(),
            });

            let folded = folded(source, row, &rows).map(|item| (name(item), source.offer(item))).collect();
            let digest = item.map_or(0, |item| source.digest_of(item));
            Handle {
                name: own_name,
                label,
                can_hide: source.can_hide_row(row),
                has_own_text: row.has_own_text,
                digest,
                folded,
            }
        };
        let handles = rows.iter().enumerate().map(handle).collect();

        let node = |node: &_| (source.run.topology.name(*node).into(), source.name(*node));
        let nodes = columns.iter().map(|column| column.nodes.iter().map(node).collect()).collect();
        Sheet { title: Text::NONE, nodes, handles, outline: Outline { columns, rows, ..Outline::default() } }
    }
}

/// An arrival is named apart from its departure.
fn leading_item(row: &Row) -> Option<Item> {
    let item = *row.items.first()?;
    Some(if row.leg() == Some(Leg::Whole) { item.whole() } else { item })
}

/// The requests and other messages behind a row. A response comes with its request.
fn folded(source: Source, row: &Row, rows: &[Row]) -> impl Iterator<Item = Item> {
    let shows = |item: &Item| rows.iter().flat_map(|row| &row.items).any(|own| own.whole() == *item);
    let messages = row.fold.iter().flat_map(move |fold| source.sent_in(fold.events.clone()));
    let in_time = messages.filter(move |it| source.annotations.has_rows() || source.sent(*it) <= source.last);
    let is_offered = move |it: &_| source.request_of(*it).is_none();
    in_time.filter(is_offered).map(Item::Send).filter(move |item| !shows(item)).take(FOLDED_MAX)
}

impl Source<'_> {
    /// "Client to Redis: GET lock".
    fn offer(self, item: Item) -> Text {
        let Some(message) = item.message() else { return Text::NONE };
        let name = self.message(message).name;
        let [from, to] = [name.from, name.to].map(|node| self.name(node));
        super::titled(&say!("{from} to {to}", "{from:#}发给{to:#}"), &self.summary(&[message]))
    }
}
