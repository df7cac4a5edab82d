//! A figure, with its names resolved in a run.

use super::Source;
use super::exchanges::route;
use super::order::{Item, Part, is_late};
use crate::ShownRun;
use crate::edits::VERDICT;
use crate::mentions;
use faultline_protocol::annotation::{Annotation, Figure, Name, Show};
use faultline_scenario::event_name::numbered;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};
use faultline_text::Text;
use std::mem::discriminant;

/// Texts by the row that they belong to. A later one replaces an earlier one. An author's have unexpanded [`mentions`].
#[derive(Clone, Debug, Default)]
pub(super) struct Texts(pub Vec<(Item, Text)>);

impl Texts {
    pub fn of(&self, part: &Part) -> Option<&Text> {
        part.items.iter().find_map(|item| self.at(*item))
    }

    pub fn at(&self, item: Item) -> Option<&Text> {
        self.0.iter().rfind(|(own, _)| *own == item).map(|(_, text)| text)
    }
}

/// See [`Annotation`] for the fields. Without any, the rules alone choose the rows.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Annotations {
    pub show: Option<Show>,
    pub charts: Option<Vec<usize>>,
    /// The names that match nothing in the run, or nothing that can be omitted. They are ignored, and fail the protocol's tests.
    pub unknown: Vec<Name>,
    pub(super) subject_at: Option<EventIndex>,
    pub(super) kept: Vec<Item>,
    /// The rows that it has only because the user has asked for them.
    pub(super) added: Vec<Item>,
    pub(super) apart: Vec<MessageIndex>,
    pub(super) omitted: Vec<Item>,
    pub(super) culprit: Option<Item>,
    pub(super) notes: Texts,
    pub(super) folds: Texts,
    /// The rows that follow a fold whose text the rules supply.
    pub(super) plain_folds: Vec<Item>,
    pub(super) labels: Texts,
    /// They win over `labels`, and are shown as they are written.
    pub(super) user_labels: Texts,
    pub(super) heading: Option<Text>,
    pub(super) details: Texts,
    pub(super) reason: Option<Text>,
    pub(super) columns: Vec<NodeId>,
    pub(super) idle: Vec<NodeId>,
    /// The columns of another run's figure, which this one keeps.
    pub(super) groups: Vec<Vec<NodeId>>,
    pub(super) hidden_tags: Vec<Name>,
    pub(super) results: Option<Vec<Name>>,
}

/// The figure of the catalogue scenario that a run is.
pub(super) fn written_for(run: &ShownRun) -> Option<&'static Figure> {
    let listed =
        run.scenario.listed().filter(|listed| listed.scenario_spec.until_micros == run.scenario.until.as_micros())?;
    let (_, figure) = listed.protocol.annotations().iter().find(|(id, _)| *id == listed.scenario_spec.id)?;
    (!run.ending.is_limit()).then_some(figure)
}

impl Annotations {
    /// Adds a layer, which wins over those before it.
    pub(super) fn apply<'f>(&mut self, source: Source, layer: impl IntoIterator<Item = &'f Annotation>) {
        for annotation in layer {
            match annotation {
                Annotation::Keep(names) => {
                    for name in names.iter() {
                        self.keep(source, name);
                    }
                }
                Annotation::Apart(names) => {
                    for name in names.iter() {
                        if let Some(Item::Send(message) | Item::End(message, _)) = self.keep(source, name) {
                            self.apart.push(message);
                        }
                    }
                }
                Annotation::Label(name, text) if name == VERDICT => self.heading = Some(text.clone()),
                Annotation::Note(name, text)
                | Annotation::Fold(name, text)
                | Annotation::Label(name, text)
                | Annotation::Detail(name, text) => {
                    let Some(item) = self.keep(source, name) else { continue };
                    let Texts(texts) = match annotation {
                        Annotation::Note(..) => &mut self.notes,
                        Annotation::Fold(..) => &mut self.folds,
                        Annotation::Detail(..) => &mut self.details,
                        _ => &mut self.labels,
                    };
                    texts.push((item, text.clone()));
                }
                Annotation::Omit(names) => {
                    for name in names.iter() {
                        let item = self.known(name, source.item_named(name).filter(|it| source.is_omissible(*it)));
                        self.omitted.extend(item);
                    }
                }
                Annotation::Columns(names) => self.columns = self.nodes(source, names),
                Annotation::Idle(names) => self.idle = self.nodes(source, names),
                Annotation::SubjectAt(name) => self.subject_at = self.known(name, source.run.find_event(name, 0)),
                Annotation::Culprit(name) => self.culprit = self.keep(source, name),
                Annotation::Reason(text) => self.reason = Some(text.clone()),
                Annotation::HideTags(tags) => self.hidden_tags = tags.to_vec(),
                Annotation::Results(ids) => self.results = Some(ids.to_vec()),
                Annotation::Show(show) => self.show = Some(*show),
                Annotation::Charts(charts) => self.charts = Some(charts.to_vec()),
                _ => {}
            }
        }
    }

    /// Whether the rows are chosen: by an author, or by the run that this one was edited from.
    pub fn has_rows(&self) -> bool {
        !self.kept.is_empty()
    }

    /// Takes these columns, in this order, unless there are none.
    pub(super) fn set_columns(&mut self, groups: &[Vec<NodeId>]) {
        if !groups.is_empty() {
            self.columns = groups.concat();
            self.groups = groups.to_vec();
        }
    }

    /// The IDs of the properties and measures that answer the question.
    pub(crate) fn result_ids(&self) -> impl Iterator<Item = &str> {
        self.results.iter().flatten().map(|id| &**id)
    }

    /// Whether an author wrote this note. Any other is the protocol's narration, or derived from a program.
    pub fn has_note(&self, note: &Text) -> bool {
        self.notes.0.iter().any(|(_, own)| mentions::can_expand_to(own, note))
    }

    /// Whether one row has room for what the author says of two.
    pub(super) fn can_join(&self, first: &Part, second: &Part) -> bool {
        self.folds.of(second).is_none() && self.notes.of(first).and(self.notes.of(second)).is_none()
    }

    /// The last event of the chosen rows.
    pub(super) fn last(&self, source: Source) -> Option<EventIndex> {
        self.kept.iter().map(|item| source.end_of(*item)).max()
    }

    fn nodes(&mut self, source: Source, names: &[Name]) -> Vec<NodeId> {
        names.iter().filter_map(|name| self.known(name, source.run.topology.named(name))).collect()
    }

    fn keep(&mut self, source: Source, name: &Name) -> Option<Item> {
        let item = self.known(name, source.item_named(name));
        self.kept.extend(item);
        item
    }

    fn known<T>(&mut self, name: &Name, found: Option<T>) -> Option<T> {
        if found.is_none() {
            self.unknown.push(name.clone());
        }
        found
    }
}

impl Source<'_> {
    /// The event at which an item begins.
    pub fn event_of(self, item: Item) -> EventIndex {
        match item {
            Item::Send(message) => self.sent(message),
            Item::End(_, event) | Item::Local(event) | Item::Verdict(event) => event,
            Item::Expiry(index) => self.story.expiries[index].event,
        }
    }

    /// The event at which its row ends. A late message's arrival counts only if it is named.
    pub fn end_of(self, item: Item) -> EventIndex {
        let event = self.event_of(item);
        if let Some(message) = item.message()
            && let Some(arrival) = self.ends(message).next()
            && !is_late(self, message)
        {
            return event.max(arrival);
        }
        event
    }

    /// The author's red row. It may come long before the failure, and would give away a guess that a host page asks for
    /// before it narrates the failure.
    pub(crate) fn named_culprit(self) -> Option<Item> {
        let failure = self.violation().unwrap_or(self.decisive);
        let is_before_failure = self.narrated.iter().max().is_some_and(|latest| *latest < failure);
        if is_before_failure { None } else { self.annotations.culprit }
    }

    /// Either end of a message stands for the whole. A host page may narrate anything, so it gets every row.
    pub(crate) fn omits(self, item: Item) -> bool {
        self.narrated.is_empty() && self.annotations.omitted.iter().any(|own| own.whole() == item.whole())
    }

    /// Whether a message shares its row with no request.
    pub fn is_apart(self, response: MessageIndex) -> bool {
        self.is_lesson || self.annotations.apart.contains(&response)
    }

    /// Anything but a harmful fault, or a message that a fault hits.
    pub(crate) fn is_omissible(self, item: Item) -> bool {
        match item {
            Item::Send(message) | Item::End(message, _) => {
                self.run.scenario.faults.iter().all(|fault| fault.message() != Some(self.message(message).name))
            }
            Item::Local(event) => !self.is_fault(event) || self.is_operation(event),
            Item::Expiry(_) | Item::Verdict(_) => false,
        }
    }

    /// What shows an event, or the one whose fsync it completes.
    pub(crate) fn item_at(self, event: EventIndex) -> Item {
        self.item_of(self.trigger_at_node(event))
    }

    fn item_of(self, event: EventIndex) -> Item {
        match self.kind(event) {
            StepKind::Deliver(message) | StepKind::Lose(message, _) => Item::End(message, event),
            _ => Item::Local(event),
        }
    }

    /// Sends and expiries have rows, although they are no events.
    pub(crate) fn item_named(self, name: &str) -> Option<Item> {
        let (stem, skipped) = numbered(name)?;
        match stem.split(' ').collect::<Vec<_>>()[..] {
            [from, "sends", kind, "to", to] => {
                let wanted = (self.run.topology.named(from)?, kind, self.run.topology.named(to)?);
                let messages = self.run.trace.messages.iter().enumerate();
                let mut matches = messages.filter(|(_, it)| route(it) == wanted);
                matches.nth(skipped).map(|(index, _)| Item::Send(index as MessageIndex))
            }
            ["expiry", "at", node] => {
                let node = self.run.topology.named(node)?;
                let mut matches = self.story.expiries.iter().enumerate().filter(|(_, expiry)| expiry.node == node);
                matches.nth(skipped).map(|(index, _)| Item::Expiry(index))
            }
            _ => self.run.find_event(name, 0).map(|event| self.item_of(event)),
        }
    }

    /// The inverse of [`Source::item_named`].
    pub fn name_of(self, item: Item) -> Name {
        let topology = &self.run.topology;
        let (stem, earlier) = match item {
            Item::Send(message) => {
                let (from, kind, to) = route(self.message(message));
                let earlier = (0..message).filter(|other| route(self.message(*other)) == (from, kind, to)).count();
                (format!("{} sends {kind} to {}", topology.name(from), topology.name(to)), earlier)
            }
            Item::Expiry(index) => {
                let node = self.story.expiries[index].node;
                let earlier = self.story.expiries[..index].iter().filter(|expiry| expiry.node == node).count();
                (format!("expiry at {}", topology.name(node)), earlier)
            }
            Item::End(_, event) | Item::Local(event) => {
                let [stem, _] = self.run.event_names(event);
                let kind = discriminant(&self.kind(event));
                let of_kind = (0..event).filter(|other| discriminant(&self.kind(*other)) == kind);
                let earlier = of_kind.filter(|other| self.run.event_names(*other).contains(&stem)).count();
                (stem, earlier)
            }
            Item::Verdict(_) => (VERDICT.to_owned(), 0),
        };
        if earlier == 0 { stem.into() } else { format!("{stem} #{}", earlier + 1).into() }
    }
}
