//! What an edited run keeps of its origin's figure.
//!
//! | From the origin | When |
//! | --- | --- |
//! | The picture, the columns, the hidden tags and the measures | always |
//! | A kept, hidden or folded row | if its event has a [twin](super::matching) |
//! | A label | if both runs are the same up to its row, and the edit changes no quantity, which a label may quote |
//! | A detail or a fold's text | the same, if the edit changes no setting |
//! | A note | the same, if the edit also changes no verdict, and removes no fault |
//! | The reason and the red row | only if the edit changes nothing that the figure shows |
//!
//! The [`differences`](super::differences) then get rows of their own.

use super::annotations::{Annotations, Texts};
use super::matching::Matching;
use super::order::Item;
use super::{Outline, Row, Source};
use crate::ShownRun;
use crate::difference::Edit;
use crate::measures::LOAD_EVENTS_MIN;
use crate::mentions::are_known;
use faultline_protocol::Value;
use faultline_protocol::annotation::Name;
use faultline_scenario::words::finest_time;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::Text;

pub(super) struct Inheritance<'a> {
    origin: Source<'a>,
    outline: &'a Outline,
    heir: Source<'a>,
    matching: Matching<'a>,
    edit: Edit<'a>,
    /// How many of the origin's events the edited run has too.
    common: EventIndex,
    /// How far a row has moved at most, if the edit changes nothing else that the figure shows.
    drift: Option<Span>,
}

impl<'a> Inheritance<'a> {
    pub fn of(origin: &'a ShownRun, heir: Source<'a>) -> Inheritance<'a> {
        let outline = origin.outline();
        let source = outline.source(origin);
        let edit = Edit::between(origin, heir.run);
        let matching = Matching::of([source, heir]);
        let common = source.common_events(heir);
        let inheritance = Inheritance { origin: source, outline, heir, matching, edit, common, drift: None };
        Inheritance { drift: inheritance.drift(), ..inheritance }
    }

    /// Whether only the seed or the length has changed, and the same rows lead to the same verdicts.
    pub fn is_invisible(&self) -> bool {
        self.drift.is_some()
    }

    fn drift(&self) -> Option<Span> {
        if !self.edit.settings.is_empty() || !self.edit.keeps_faults_exactly() || !self.keeps_verdicts() {
            return None;
        }

        let mut drift = Span::ZERO;
        let mut previous: Option<(Instant, Instant)> = None;
        for item in self.leading_items() {
            let twin = self.alike_twin(item)?;
            let was = self.origin.at(self.origin.event_of(item));
            let is = self.heir.at(self.heir.event_of(twin));

            let is_in_order = previous.is_none_or(|(was_above, is_above)| was_above.cmp(&was) == is_above.cmp(&is));
            if !is_in_order || !self.origin.is_near(was, is) {
                return None;
            }
            drift = drift.max(was.max(is).since(was.min(is)));
            previous = Some((was, is));
        }
        Some(drift)
    }

    /// One for each numbered row of the origin.
    fn leading_items(&self) -> impl Iterator<Item = Item> {
        self.outline.rows.iter().filter_map(|row| row.items.first().copied())
    }

    pub fn annotations(&self) -> Annotations {
        let written = self.origin.annotations;
        let is_invisible = self.is_invisible();

        let groups = self.outline.columns.iter().map(|column| self.nodes(&column.nodes));
        let groups: Vec<Vec<NodeId>> = groups.filter(|nodes| !nodes.is_empty()).collect();
        let apart = written.apart.iter().filter_map(|message| self.item(Item::Send(*message))?.message());
        let mut omitted: Vec<Item> = written.omitted.iter().filter_map(|item| self.item(*item)).collect();
        omitted.retain(|item| self.heir.is_omissible(*item));

        let is_true = |item, text: &Text| if is_invisible { self.keeps_times(text) } else { self.is_unchanged(item) };
        let keeps_quantities = self.edit.settings.iter().all(|setting| matches!(setting.old, Value::Choice(_)));
        let keeps_settings = self.edit.settings.is_empty();
        let keeps_notes = keeps_settings && self.edit.removed.is_empty() && self.keeps_verdicts();
        let keeps_conclusion = is_invisible && self.has_same_results();
        let heading = written.heading.clone().filter(|text| keeps_conclusion && self.keeps_times(text));
        let reason = written.reason.clone().filter(|text| keeps_conclusion && self.keeps_times(text));
        let results = if reason.is_some() { written.results.clone() } else { Some(self.results()) };

        Annotations {
            show: written.show,
            subject_at: written.subject_at.map(|event| self.subject_event(event)),
            kept: self.rows(),
            apart: apart.collect(),
            omitted,
            culprit: if is_invisible { written.culprit.and_then(|item| self.item(item)) } else { None },
            notes: self.texts(&written.notes, &|item, text| keeps_notes && is_true(item, text)),
            folds: self
                .texts(&written.folds, &|item, text| keeps_settings && is_true(item, text) && self.folds_as_many(item)),
            plain_folds: self.outline.items_below_folds().filter_map(|item| self.item(item)).collect(),
            labels: self.texts(&written.labels, &|item, text| keeps_quantities && is_true(item, text)),
            details: self.texts(&written.details, &|item, text| keeps_settings && is_true(item, text)),
            heading,
            reason,
            columns: self.order(&groups),
            groups,
            hidden_tags: written.hidden_tags.clone(),
            results,
            ..Annotations::default()
        }
    }

    fn item(&self, item: Item) -> Option<Item> {
        self.matching.twin(0, item)
    }

    /// The twin of an item, if its row would show the same.
    fn alike_twin(&self, item: Item) -> Option<Item> {
        self.item(item).filter(|twin| self.origin.is_like(item, self.heir, *twin))
    }

    fn nodes(&self, nodes: &[NodeId]) -> Vec<NodeId> {
        nodes.iter().filter_map(|node| self.heir.run.topology.named(self.origin.run.topology.name(*node))).collect()
    }

    fn rows(&self) -> Vec<Item> {
        let items =
            self.outline.rows.iter().flat_map(Row::named_items).chain(self.origin.annotations.kept.iter().copied());

        let mut rows = Vec::new();
        for item in items {
            let twins = [self.item(item), self.matching.retry(0, item)].into_iter().flatten();
            rows.extend(twins.filter(|twin| self.is_in_time(item, *twin)));
        }
        rows
    }

    /// A row that has led up to the origin's verdict explains nothing after an earlier violation.
    fn is_in_time(&self, item: Item, twin: Item) -> bool {
        self.origin.invariant_violation().is_some_and(|event| self.origin.event_of(item) > event)
            || self.heir.invariant_violation().is_none_or(|event| self.heir.event_of(twin) <= event)
    }

    /// A node without a column in the origin follows the last one of its role.
    fn order(&self, groups: &[Vec<NodeId>]) -> Vec<NodeId> {
        let mut order = groups.concat();
        for node in (0..self.heir.run.topology.nodes.len() as u8).map(NodeId) {
            let peer = order.iter().rposition(|other| self.heir.role(*other) == self.heir.role(node));
            if !order.contains(&node) {
                order.insert(peer.map_or(order.len(), |peer| peer + 1), node);
            }
        }
        order
    }

    /// A subject that shows the origin's last state shows the edited run's.
    fn subject_event(&self, event: EventIndex) -> EventIndex {
        let is_last = self.origin.story.changes.last().is_none_or(|change| change.event <= event);
        if is_last {
            return self.heir.run.len() - 1;
        }
        let Some(twin) = self.alike_twin(self.origin.item_at(event)) else {
            return self.heir.run.trace.event_at(self.origin.at(event));
        };

        let end = self.heir.end_of(twin);
        let is_fsync = self.origin.trigger_at_node(event) != event;
        if is_fsync { self.heir.synced(end).unwrap_or(end) } else { end }
    }

    fn texts(&self, texts: &Texts, is_true: &dyn Fn(Item, &Text) -> bool) -> Texts {
        let kept = texts.0.iter().filter(|(item, text)| self.has_nodes_of(text) && is_true(*item, text));
        Texts(kept.filter_map(|(item, text)| Some((self.item(*item)?, text.clone()))).collect())
    }

    fn has_nodes_of(&self, text: &Text) -> bool {
        are_known(text, &self.heir.run.topology)
    }

    fn is_unchanged(&self, item: Item) -> bool {
        self.origin.event_of(item) < self.common && self.alike_twin(item).is_some()
    }

    /// Another seed moves every event a little, which a round figure does not show.
    fn keeps_times(&self, text: &Text) -> bool {
        finest_time(&self.origin.expand(text).en)
            .is_none_or(|resolution| self.drift.is_some_and(|drift| drift.times(2) <= resolution))
    }

    /// A fold's text may count what it stands for.
    fn folds_as_many(&self, item: Item) -> bool {
        let Some(twin) = self.item(item) else { return false };
        self.origin.sent_in(0..self.origin.event_of(item)).len() == self.heir.sent_in(0..self.heir.event_of(twin)).len()
    }

    fn keeps_verdicts(&self) -> bool {
        let verdicts =
            |run: &ShownRun| run.verdicts.iter().map(|it| (it.property.id, it.verdict.word())).collect::<Vec<_>>();
        let asked = |run: &ShownRun| run.asked().map(|asked| asked.property.id);
        verdicts(self.origin.run) == verdicts(self.heir.run) && asked(self.origin.run) == asked(self.heir.run)
    }

    /// A reason may quote any count, and the length of whatever still goes on.
    fn has_same_results(&self) -> bool {
        self.heir.run.scenario.until >= self.origin.run.scenario.until
            && self.edit.changed_measures().is_empty()
            && self.leading_items().all(|item| self.folds_as_many(item))
    }

    /// The origin's results, after the headline property, and then any property that only the edited run fails.
    fn results(&self) -> Vec<Name> {
        let run = self.heir.run;
        let written = self.origin.annotations.results.as_ref();
        let has_verdict = self.origin.run.failed().is_some() || written.is_none_or(Vec::is_empty);
        let is_measured = written.is_none() && (run.failed().is_none() || run.len() >= LOAD_EVENTS_MIN);

        let mut ids: Vec<Name> = Vec::new();
        if has_verdict && let Some(asked) = run.asked() {
            ids.push(asked.property.id.into());
        }

        let mut further: Vec<Name> = written.cloned().unwrap_or_default();
        if is_measured {
            further.extend(run.scenario.protocol.answering(&run.scenario.values).iter().copied().map(Name::from));
        }
        further.extend(self.edit.new_problems().map(|result| Name::from(result.property.id)));
        for id in further {
            if !ids.contains(&id) {
                ids.push(id);
            }
        }

        // A failure has its own line.
        ids.retain(|id| run.failed().is_none_or(|failed| failed.property.id != id));
        ids
    }
}
