//! A run's rows as the editor needs them: with the hidden rows, and with the name by which an edit refers to each.

use super::editing::{Drawn, Layer, Reason, Unapplied};
use super::order::Item;
use super::{Leg, Outline, Row, RowKind, Source};
use crate::ShownRun;
use crate::edits::{BESIDE, of_other_run, single};
use crate::naming::Naming;
use faultline_protocol::annotation::{Annotation, Figure, Name};
use faultline_sim::trace::MessageIndex;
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
pub fn alone(run: &ShownRun) -> (Sheet, Vec<Unapplied>) {
    let none = Figure::default();
    let figure = run.figure_edits().unwrap_or(&none);
    let outline = run.unedited().outline();
    let source = outline.source(run);
    let drawn = Layer::own(source, None, figure).draw(source, &[]);

    let mut unapplied = drawn.unapplied.clone();
    for edit in figure.annotations().iter().flat_map(single) {
        if is_about_other_run(&edit) && !matches!(edit, Annotation::RowDigest(..)) {
            unapplied.push(Unapplied { edit, reason: Reason::Unpaired });
        }
    }
    (Sheet::of(source, drawn, figure, false), unapplied)
}

/// Whether an edit names a row of the other run of a pair.
pub(crate) fn is_about_other_run(edit: &Annotation) -> bool {
    of_other_run(edit).is_some()
}

impl Sheet {
    pub(super) fn of(source: Source, drawn: Drawn, figure: &Figure, is_other: bool) -> Sheet {
        let Drawn { columns, rows, .. } = drawn;
        let naming = Naming::of(source.run, figure.annotations());
        let source = source.named(naming.as_deref());
        let handles = (0..rows.len()).map(|index| Handle::of(source, &rows, index, figure, is_other)).collect();

        let mut nodes = Vec::new();
        for column in &columns {
            let ids_and_names = column.nodes.iter().map(|it| (source.run.topology.name(*it).into(), source.name(*it)));
            nodes.push(ids_and_names.collect());
        }
        Sheet { title: Text::NONE, nodes, handles, outline: Outline { columns, rows, ..Outline::default() } }
    }
}

impl Handle {
    /// Of the row at `index`.
    fn of(source: Source, rows: &[Row], index: usize, figure: &Figure, is_other: bool) -> Handle {
        let row = &rows[index];
        let is_fold = row.kind == RowKind::Fold;
        let item = if is_fold { rows.get(index + 1).and_then(leading_item) } else { leading_item(row) };
        let name = item.map(|item| name_in_edits(source, item, is_other));

        let label = if is_fold || !item.is_some_and(|item| source.can_relabel(item)) {
            None
        } else if let RowKind::Messages(arrow) = &row.kind {
            let written = name.as_ref().and_then(|name| user_label(figure, name));
            Some(written.unwrap_or_else(|| source.summary(&arrow.messages)))
        } else {
            Some(row.label.clone())
        };

        let folded = folded(source, row, rows).map(|item| (name_in_edits(source, item, is_other), source.offer(item)));
        Handle {
            name,
            label,
            can_hide: source.can_hide_row(row),
            has_own_text: row.has_own_text,
            digest: item.map_or(0, |item| source.digest_of(item)),
            folded: folded.collect(),
        }
    }
}

/// An item of the other run of a pair has a prefix.
fn name_in_edits(source: Source, item: Item, is_other: bool) -> Name {
    let name = source.name_of(item);
    if is_other { format!("{BESIDE}{name}").into() } else { name }
}

/// The latest label that the user has given a row.
fn user_label(figure: &Figure, name: &Name) -> Option<Text> {
    figure.annotations().iter().rev().find_map(|edit| match edit {
        Annotation::Label(row, label) if row == name => Some(label.clone()),
        _ => None,
    })
}

/// An arrival is named apart from its departure.
fn leading_item(row: &Row) -> Option<Item> {
    let item = *row.items.first()?;
    Some(if row.leg() == Some(Leg::Whole) { item.whole() } else { item })
}

/// The requests and other messages behind a row. A response comes with its request.
fn folded(source: Source, row: &Row, rows: &[Row]) -> impl Iterator<Item = Item> {
    let messages = row.fold.iter().flat_map(move |fold| source.sent_in(fold.events.clone()));
    messages.filter(move |message| is_offered(source, *message, rows)).map(Item::Send).take(FOLDED_MAX)
}

fn is_offered(source: Source, message: MessageIndex, rows: &[Row]) -> bool {
    let is_in_time = source.annotations.has_rows() || source.sent(message) <= source.last;
    is_in_time
        && source.request_of(message).is_none()
        && rows.iter().flat_map(|row| &row.items).all(|item| item.message() != Some(message))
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
