//! Applies a user's [edits](crate::edits) to an outline.
//!
//! Their names are resolved like any other [annotations](super::annotations). But whereas a scenario's choose all its rows,
//! a user's change only what they name: the rows are arranged first, and reworded or hidden afterwards.

use super::annotations::Annotations;
use super::arrangement::Plan;
use super::exchanges::Traffic;
use super::order::Item;
use super::{Column, Lifeline, Row, RowKind, Source, selection};
use crate::ShownRun;
use crate::edits::{VERDICT, describe, of_other_run, row_of, single, verdicts_digest};
use crate::naming::Naming;
use faultline_protocol::annotation::{Annotation, Extra, Figure, Name};
use faultline_sim::trace::EventIndex;
use faultline_text::{Text, say};
use std::ops::Range;

/// An edit that the figure does not show, or that may no longer be true.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Unapplied {
    pub edit: Annotation,
    pub reason: Reason,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reason {
    /// The run has no such node or event.
    Missing,
    /// The event cannot have a row, such as one long after the failure.
    NoRow,
    /// It would reword or hide a fault or the verdict.
    Protected,
    /// A note's row, or the verdict under a caption, has changed since the text was written. This is its digest now.
    Changed(u16),
    /// It is about the other run of a pair, which is not shown.
    Unpaired,
    /// It was written for a run that is not shown, and returns with that run.
    OtherRun,
}

impl Unapplied {
    pub(crate) fn of_other_run(edit: Annotation) -> Unapplied {
        Unapplied { edit, reason: Reason::OtherRun }
    }

    /// With a row's name as an author writes it in a file.
    pub fn sentence(&self) -> Text {
        self.worded(&|row| say!("`{row}`", "`{row}`"))
    }

    /// With what a row says in this run, for a reader of the page.
    pub fn sentence_in(&self, run: &ShownRun) -> Text {
        let outline = run.outline();
        self.worded(&|name| {
            let index = outline.source(run).item_named(name).and_then(|item| position(&outline.rows, item));
            match index.map(|index| &outline.rows[index].sentence).filter(|sentence| **sentence != Text::NONE) {
                Some(sentence) => say!("the row “{sentence}”", "“{}”这一行", sentence.zh),
                None => Text::new("a row that is not shown", "未显示的某一行"),
            }
        })
    }

    fn worded(&self, named: &dyn Fn(&Name) -> Text) -> Text {
        let edit = describe(&self.edit, named);
        let why = match self.reason {
            Reason::Missing => Text::new("this run has nothing of that name", "本次运行中没有这个名称"),
            Reason::NoRow => Text::new("the figure has no row for that event", "图中没有该事件对应的行"),
            Reason::Protected => {
                Text::new("faults and the verdict cannot be edited or hidden", "故障和结论不能编辑或隐藏")
            }
            Reason::Changed(_) if matches!(self.edit, Annotation::Caption(_)) => {
                Text::new("the verdict has changed since it was written", "写下说明之后，结论已有变化")
            }
            Reason::Changed(_) => {
                Text::new("that row has changed since the note was written", "写下注释之后，这一行已有变化")
            }
            Reason::OtherRun => Text::new("it was written for another run", "它是为另一次运行写的"),
            Reason::Unpaired => Text::new("it belongs to the other run of a pair", "它属于对比图中的另一次运行"),
        };
        say!("{edit}: {why}.", "{}：{}。", edit.zh, why.zh)
    }
}

/// The edits for one run.
pub(super) struct Layer<'a> {
    figure: &'a Figure,
    edits: Vec<Resolved>,
    /// What they say.
    annotations: Annotations,
}

struct Resolved {
    /// As the user's figure has it.
    edit: Annotation,
    /// Its row, if it names one, or else why it does not apply.
    item: Result<Option<Item>, Reason>,
    /// An edit that one run of a pair merely shares with the other is not reported there.
    is_shared: bool,
}

/// An edited figure, with its hidden rows.
pub(super) struct Drawn {
    pub columns: Vec<Column>,
    pub rows: Vec<Row>,
    pub unapplied: Vec<Unapplied>,
}

impl Drawn {
    pub fn shown(mut self) -> (Vec<Column>, Vec<Row>, Vec<Unapplied>) {
        self.rows.retain(|row| !row.is_hidden);
        (self.columns, self.rows, self.unapplied)
    }
}

/// Whether the words that a user has given to a row of one run are also true of the other run of its pair.
fn is_true_of_both(edit: &Annotation, figure: &[Annotation], one: Source, other: Source) -> bool {
    let is_alike = |row: &Name| match (one.item_named(row), other.item_named(row)) {
        (Some(item), Some(twin)) => one.is_like(item, other, twin),
        _ => false,
    };
    match edit {
        Annotation::Label(row, _) => is_alike(row),
        Annotation::Fold(_, text) if *text == Text::NONE => true,
        // A fold sums up the hidden rows above it, or else whatever has happened so far.
        Annotation::Fold(row, _) => {
            let Some(end) = one.item_named(row).map(|item| one.event_of(item)) else { return false };
            let is_above = |row: &&Name| one.item_named(row).is_some_and(|item| one.event_of(item) <= end);
            let hidden =
                figure.iter().filter_map(|edit| if let Annotation::Omit(rows) = edit { rows.first() } else { None });
            let hidden: Vec<&Name> = hidden.filter(is_above).collect();
            if hidden.is_empty() { end < one.common_events(other) } else { hidden.into_iter().all(is_alike) }
        }
        _ => false,
    }
}

impl<'a> Layer<'a> {
    /// For the link's own run. In a pair, it shares the words of rows that are equal in the `other`.
    pub fn own(source: Source, other: Option<Source>, figure: &'a Figure) -> Layer<'a> {
        let edits: Vec<Annotation> = figure.annotations().iter().flat_map(single).collect();
        let mut layer = Layer { figure, edits: Vec::new(), annotations: Annotations::default() };
        for edit in edits.iter().filter_map(of_other_run) {
            if other.is_some_and(|other| is_true_of_both(&edit, &edits, other, source)) {
                layer.add(source, edit.clone(), edit, true);
            }
        }
        for edit in edits.into_iter().filter(|edit| of_other_run(edit).is_none()) {
            layer.add(source, edit.clone(), edit, false);
        }
        layer
    }

    /// For the other run of a pair. It shares the names, the columns and the choice of rows, and the words of equal rows.
    pub fn other(source: Source, own: Source, figure: &'a Figure) -> Layer<'a> {
        use Annotation::{Culprit, Fold, Label, Note, RowDigest};
        let edits: Vec<Annotation> = figure.annotations().iter().flat_map(single).collect();
        let mut layer = Layer { figure, edits: Vec::new(), annotations: Annotations::default() };
        for edit in edits.iter().filter(|edit| of_other_run(edit).is_none()) {
            let is_claim = matches!(edit, Note(..) | RowDigest(..) | Culprit(_) | Label(..) | Fold(..));
            if !is_claim || is_true_of_both(edit, &edits, own, source) {
                layer.add(source, edit.clone(), edit.clone(), true);
            }
        }
        for edit in &edits {
            if let Some(alone) = of_other_run(edit) {
                layer.add(source, edit.clone(), alone, false);
            }
        }
        layer
    }

    /// `alone` is the edit without the prefix of a pair's other run.
    fn add(&mut self, source: Source, edit: Annotation, mut alone: Annotation, is_shared: bool) {
        let item = match row_of(&mut alone).cloned() {
            Some(row) if row == VERDICT => Err(Reason::Protected),
            Some(row) => source.item_named(&row).map(Some).ok_or(Reason::Missing),
            None => Ok(None),
        };
        let item = item.and_then(|item| match (&alone, item) {
            (Annotation::Omit(_), Some(item)) if !source.can_hide(item) => Err(Reason::Protected),
            (Annotation::Label(..), Some(item)) if !source.can_relabel(item) => Err(Reason::Protected),
            (Annotation::Rename(node, _), _) if source.run.topology.named(node).is_none() => Err(Reason::Missing),
            _ => Ok(item),
        });

        // A column that is gone leaves the others in their order.
        if item.is_ok() && !matches!(alone, Annotation::Omit(_)) {
            self.annotations.apply(source, [&alone]);
        }
        let is_lost = matches!(&alone, Annotation::Columns(nodes) if self.annotations.columns.len() < nodes.len());
        self.edits.push(Resolved { edit, item: if is_lost { Err(Reason::Missing) } else { item }, is_shared });
    }

    fn is_without(&self, extra: Extra) -> bool {
        self.figure.annotations().contains(&Annotation::Without(extra))
    }

    /// The rows of the edits of one kind.
    fn items(&self, is_wanted: fn(&Annotation) -> bool) -> impl Iterator<Item = Item> {
        self.edits.iter().filter(move |it| is_wanted(&it.edit)).filter_map(|it| it.item.ok().flatten())
    }

    pub fn draw(&self, source: Source, opened: &[Range<EventIndex>]) -> Drawn {
        let traffic = Traffic::of(source);
        let mut annotations = source.annotations.clone();
        let plan = self.plan(source, &traffic, &mut annotations, opened);
        self.compose(source, &traffic, annotations, &plan)
    }

    /// Whatever the user has shown or written about.
    pub fn kept(&self) -> &[Item] {
        &self.annotations.kept
    }

    /// Gives each of those a row.
    fn plan(
        &self,
        source: Source,
        traffic: &Traffic,
        annotations: &mut Annotations,
        opened: &[Range<EventIndex>],
    ) -> Plan {
        let plan = selection::plan(source.showing(annotations), traffic, opened);
        let mut missing = self.kept().to_vec();
        missing.retain(|item| plan.parts.iter().flat_map(|part| &part.items).all(|it| it.whole() != item.whole()));
        if missing.is_empty() {
            return plan;
        }

        annotations.omitted.retain(|omitted| missing.iter().all(|item| item.whole() != omitted.whole()));
        annotations.added.extend(missing);
        selection::plan(source.showing(annotations), traffic, opened)
    }

    pub fn compose(&self, source: Source, traffic: &Traffic, mut annotations: Annotations, plan: &Plan) -> Drawn {
        let own = &self.annotations;
        for (item, label) in &own.labels.0 {
            annotations.user_labels.0.push((item.whole(), label.clone()));
            annotations.details.0.retain(|(other, _)| other.whole() != item.whole());
        }
        annotations.culprit = own.culprit.or(annotations.culprit);
        annotations.columns = own.columns.iter().chain(&annotations.columns).copied().collect();
        annotations.hidden_tags.extend(own.hidden_tags.iter().cloned());
        if self.is_without(Extra::Tags) {
            // Every tag begins with the empty name.
            annotations.hidden_tags.push(Name::default());
        }

        let source = source.showing(&annotations);
        let naming = Naming::of(source.run, self.figure.annotations());
        let (columns, mut rows) = super::compose(source.named(naming.as_deref()), traffic, plan);
        // Stripping comes first, so that switching off the automatic notes spares the user's own.
        self.strip(source, &mut rows);
        self.write(&mut rows, columns.len());
        self.hide(source, &mut rows);

        let unapplied = self.edits.iter().filter(|it| !it.is_shared).filter_map(|it| self.unapplied(source, it, &rows));
        Drawn { unapplied: unapplied.collect(), columns, rows }
    }

    /// Removes what the user has switched off.
    fn strip(&self, source: Source, rows: &mut Vec<Row>) {
        if self.is_without(Extra::Times) {
            for row in rows.iter_mut() {
                row.at = None;
            }
        }
        if self.is_without(Extra::Notes) {
            let has_premises = source.has_own_labels()
                && rows.first().is_some_and(|row| row.kind == RowKind::Fold && row.fold.is_none());
            if has_premises {
                rows.remove(0);
            }
            for row in rows {
                row.note = None;
                row.fix = None;
            }
        }
    }

    /// Adds the user's notes and folds. An empty text removes one.
    fn write(&self, rows: &mut Vec<Row>, columns: usize) {
        for row in rows.iter_mut() {
            row.has_own_text = row.note.is_some() || row.kind == RowKind::Fold;
        }

        for (item, note) in &self.annotations.notes.0 {
            if let Some(index) = position(rows, *item) {
                rows[index].note = if *note == Text::NONE { None } else { Some(note.clone()) };
            }
        }

        for (item, text) in &self.annotations.folds.0 {
            let Some(mut index) = position(rows, *item) else { continue };
            if index > 0 && rows[index - 1].kind == RowKind::Fold {
                index -= 1;
            } else {
                rows.insert(index, fold_after(rows[..index].last(), &rows[index], columns));
            }

            let fold = &mut rows[index];
            fold.label = text.clone();
            fold.sentence = text.clone();
            fold.is_hidden = *text == Text::NONE;
        }
    }

    fn hide(&self, source: Source, rows: &mut [Row]) {
        for item in self.items(|edit| matches!(edit, Annotation::Omit(_))) {
            for row in rows.iter_mut() {
                if row.items.first().is_some_and(|first| first.whole() == item.whole()) && source.can_hide_row(row) {
                    row.is_hidden = true;
                }
            }
        }
        super::lifelines::hide_bands_of_hidden_rows(rows);

        let mut numbers = 1..;
        for row in rows.iter_mut().filter(|row| row.number.is_some()) {
            if row.is_hidden {
                row.number = None;
                row.at = None;
            } else {
                row.number = numbers.next();
            }
        }
    }

    fn unapplied(&self, source: Source, resolved: &Resolved, rows: &[Row]) -> Option<Unapplied> {
        let edit = &resolved.edit;
        let reason = match (resolved.item, edit) {
            (_, Annotation::Caption(caption)) if *caption != Text::NONE => {
                self.change(VERDICT, verdicts_digest(source.run))?
            }
            (_, Annotation::RowDigest(..)) | (Ok(None), _) => return None,
            (Err(reason), _) => reason,
            // What has no row is hidden already.
            (Ok(Some(item)), Annotation::Omit(_)) => match &rows[position(rows, item)?] {
                row if row.is_hidden => return None,
                row if source.can_hide_row(row) => Reason::NoRow,
                _ => Reason::Protected,
            },
            (Ok(Some(item)), _) if position(rows, item).is_none() => Reason::NoRow,
            (Ok(Some(item)), Annotation::Note(row, note)) if *note != Text::NONE => {
                self.change(row, source.digest_of(item))?
            }
            _ => return None,
        };
        Some(Unapplied { edit: edit.clone(), reason })
    }

    /// Whether a row had another digest when the user wrote about it.
    fn change(&self, row: &str, now: u16) -> Option<Reason> {
        let mut edits = self.figure.annotations().iter();
        let is_outdated = edits.any(|it| matches!(it, Annotation::RowDigest(own, then) if own == row && *then != now));
        is_outdated.then_some(Reason::Changed(now))
    }
}

/// The row of an item, or else of the other end of its message, or else the one whose label has it as a response.
fn position(rows: &[Row], item: Item) -> Option<usize> {
    if let Some(exact) = rows.iter().position(|row| row.items.contains(&item)) {
        return Some(exact);
    }
    if let Some(other_end) = rows.iter().position(|row| row.items.iter().any(|own| own.whole() == item.whole())) {
        return Some(other_end);
    }

    let message = item.message()?;
    rows.iter().position(|row| matches!(&row.kind, RowKind::Messages(arrow) if arrow.responses.contains(&message)))
}

/// An empty fold between two rows.
fn fold_after(above: Option<&Row>, below: &Row, columns: usize) -> Row {
    Row {
        kind: RowKind::Fold,
        number: None,
        event: above.map_or(0, |row| row.event),
        at: None,
        begins: below.begins,
        label: Text::NONE,
        itemised: Vec::new(),
        subject: Text::NONE,
        details: Vec::new(),
        note: None,
        fix: None,
        sentence: Text::NONE,
        colour: None,
        is_culprit: false,
        is_operation: false,
        is_verb: false,
        lifelines: above.map_or_else(|| vec![Lifeline::IDLE; columns], |row| row.lifelines.clone()),
        effects: Vec::new(),
        fold: None,
        is_first_difference: false,
        is_quiet: false,
        is_neutral: false,
        is_hidden: false,
        has_own_text: false,
        items: Vec::new(),
    }
}

impl Source<'_> {
    /// A message's label keeps its fate, such as "(dropped)". A fault has only its label.
    pub(crate) fn can_relabel(self, item: Item) -> bool {
        !matches!(item, Item::Local(event) if self.is_fault(event))
    }

    /// An operation, such as a failover or a restart, is injected like any other fault.
    fn can_hide(self, item: Item) -> bool {
        self.can_relabel(item) && (self.is_omissible(item) || matches!(item, Item::Expiry(_)))
    }

    pub(crate) fn can_hide_row(self, row: &Row) -> bool {
        !row.items.is_empty() && row.items.iter().all(|item| self.can_hide(*item))
    }
}
