//! A scenario's annotations, with their names resolved in its run.

use super::Source;
use super::order::{Item, Part, is_late};
use crate::event_name::numbered;
use crate::run::Run;
use faultline_protocol::annotation::{Annotation, Show};
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};
use faultline_text::Text;

/// The name of the closing row.
const VERDICT: &str = "verdict";

/// Texts by the row that they belong to.
#[derive(Debug, Default)]
pub(super) struct Texts(Vec<(Item, &'static Text)>);

impl Texts {
    pub fn of(&self, part: &Part) -> Option<&'static Text> {
        part.items.iter().find_map(|item| self.at(*item))
    }

    pub fn at(&self, item: Item) -> Option<&'static Text> {
        self.0.iter().find(|(own, _)| *own == item).map(|(_, text)| *text)
    }
}

/// See [`Annotation`] for the fields. A run that is not a catalogue scenario has none.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Annotations {
    pub show: Option<Show>,
    pub charts: Option<&'static [usize]>,
    /// The names that match nothing in the run, or nothing that can be omitted. They are ignored, and fail the protocol's tests.
    pub unknown: Vec<&'static str>,
    pub(super) subject_at: Option<EventIndex>,
    pub(super) kept: Vec<Item>,
    pub(super) apart: Vec<MessageIndex>,
    omitted: Vec<Item>,
    pub(super) culprit: Option<Item>,
    pub(super) notes: Texts,
    pub(super) folds: Texts,
    pub(super) labels: Texts,
    pub(super) heading: Option<&'static Text>,
    pub(super) details: Texts,
    pub(super) reason: Option<&'static Text>,
    pub(super) columns: Vec<NodeId>,
    pub(super) idle: Vec<NodeId>,
    pub(super) hidden_tags: &'static [&'static str],
    pub(super) results: Option<&'static [&'static str]>,
}

/// Annotations are true only of the run that they were written for.
pub(super) fn written_for(run: &Run) -> &'static [Annotation] {
    let listed = run.scenario.listed().filter(|listed| listed.entry.until == run.scenario.until);
    let own = listed.and_then(|listed| listed.protocol.annotations().iter().find(|(id, _)| *id == listed.entry.id));
    own.filter(|_| !run.ending.is_limit()).map_or(&[], |(_, annotations)| annotations)
}

impl Annotations {
    pub(super) fn resolve(source: Source, written: &'static [Annotation]) -> Annotations {
        let mut all = Annotations::default();
        for annotation in written {
            match annotation {
                Annotation::Keep(names) => {
                    for name in *names {
                        all.keep(source, name);
                    }
                }
                Annotation::Apart(names) => {
                    for name in *names {
                        if let Some(Item::Send(message) | Item::End(message, _)) = all.keep(source, name) {
                            all.apart.push(message);
                        }
                    }
                }
                Annotation::Label(VERDICT, text) => all.heading = Some(text),
                Annotation::Note(name, text)
                | Annotation::Fold(name, text)
                | Annotation::Label(name, text)
                | Annotation::Detail(name, text) => {
                    let item = all.keep(source, name);
                    let Texts(texts) = match annotation {
                        Annotation::Note(..) => &mut all.notes,
                        Annotation::Fold(..) => &mut all.folds,
                        Annotation::Detail(..) => &mut all.details,
                        _ => &mut all.labels,
                    };
                    texts.extend(item.map(|item| (item, text)));
                }
                Annotation::Omit(names) => {
                    let omissible = |name| source.item_named(name).filter(|item| source.is_omissible(*item));
                    all.omitted = names.iter().filter_map(|name| all.known(name, omissible(name))).collect();
                }
                Annotation::Columns(names) => all.columns = all.nodes(source, names),
                Annotation::Idle(names) => all.idle = all.nodes(source, names),
                Annotation::SubjectAt(name) => all.subject_at = all.known(name, source.run.find_event(name, 0)),
                Annotation::Culprit(name) => all.culprit = all.keep(source, name),
                Annotation::Reason(text) => all.reason = Some(text),
                Annotation::HideTags(tags) => all.hidden_tags = tags,
                Annotation::Results(ids) => all.results = Some(ids),
                Annotation::Show(show) => all.show = Some(*show),
                Annotation::Charts(charts) => all.charts = Some(charts),
                _ => {}
            }
        }
        all
    }

    /// Whether the author has chosen the rows.
    pub fn has_rows(&self) -> bool {
        !self.kept.is_empty()
    }

    /// Whether one row has room for what the author says of two.
    pub(super) fn can_join(&self, first: &Part, second: &Part) -> bool {
        self.folds.of(second).is_none() && self.notes.of(first).and(self.notes.of(second)).is_none()
    }

    /// The last event of the chosen rows. A late message's arrival counts only if it is named.
    pub(super) fn last(&self, source: Source) -> Option<EventIndex> {
        let end = |item: &Item| match *item {
            Item::Send(it) => source.ends(it).next().filter(|_| !is_late(source, it)).unwrap_or(source.sent(it)),
            Item::End(_, event) | Item::Local(event) | Item::Verdict(event) => event,
            Item::Expiry(index) => source.story.expiries[index].event,
        };
        self.kept.iter().map(end).max()
    }

    fn nodes(&mut self, source: Source, names: &[&'static str]) -> Vec<NodeId> {
        names.iter().filter_map(|name| self.known(name, source.run.topology.named(name))).collect()
    }

    fn keep(&mut self, source: Source, name: &'static str) -> Option<Item> {
        let item = self.known(name, source.item_named(name));
        self.kept.extend(item);
        item
    }

    fn known<T>(&mut self, name: &'static str, found: Option<T>) -> Option<T> {
        self.unknown.extend(found.is_none().then_some(name));
        found
    }
}

impl Source<'_> {
    /// The author's red row. It may come long before the failure, and would give away a guess that a host page asks for
    /// before it narrates the failure.
    pub fn named_culprit(self) -> Option<Item> {
        let failure = self.violation().unwrap_or(self.decisive);
        self.annotations.culprit.filter(|_| self.narrated.iter().max().is_none_or(|latest| *latest >= failure))
    }

    /// Either end of a message stands for the whole. A host page may narrate anything, so it gets every row.
    pub fn omits(self, item: Item) -> bool {
        let whole = |item| if let Item::End(message, _) = item { Item::Send(message) } else { item };
        self.narrated.is_empty() && self.annotations.omitted.iter().any(|own| whole(*own) == whole(item))
    }

    /// Anything but a harmful fault, or a message that a fault hits.
    fn is_omissible(self, item: Item) -> bool {
        match item {
            Item::Send(message) | Item::End(message, _) => {
                self.run.scenario.faults.iter().all(|fault| fault.message() != Some(self.message(message).name))
            }
            Item::Local(event) => !self.is_fault(event) || self.is_operation(event),
            Item::Expiry(_) | Item::Verdict(_) => false,
        }
    }

    /// What shows an event, or the one whose fsync it completes.
    pub fn item_at(self, event: EventIndex) -> Item {
        self.item_of(self.trigger_at_node(event))
    }

    fn item_of(self, event: EventIndex) -> Item {
        match self.kind(event) {
            StepKind::Deliver(message) | StepKind::Lose(message, _) => Item::End(message, event),
            _ => Item::Local(event),
        }
    }

    /// Sends and expiries have rows, although they are no events.
    fn item_named(self, name: &str) -> Option<Item> {
        let (stem, skipped) = numbered(name)?;
        match stem.split(' ').collect::<Vec<_>>()[..] {
            [from, "sends", kind, "to", to] => {
                let wanted = (self.run.topology.named(from)?, kind, self.run.topology.named(to)?);
                let messages = self.run.trace.messages.iter().enumerate();
                let mut matches = messages.filter(|(_, it)| (it.name.from, it.name.kind, it.name.to) == wanted);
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
}
