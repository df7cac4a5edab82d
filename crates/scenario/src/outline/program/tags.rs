//! Which of a program's assignments a row shows: in a failure, only those that something later depends on.

use crate::outline::labels::joined;
use crate::outline::{Column, Source};
use faultline_explanation::components::KEYS;
use faultline_explanation::{Activity, Change, Component, Place, Recorded};
use faultline_program::ProgramNode;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::{Text, say};

/// How many changes of one node a row names.
const CHANGES_MAX: usize = 2;
/// More initial values would be a table.
const INITIAL_MAX: usize = 3;
/// A list of more results only repeats their arrows.
const HISTORY_MAX: usize = 3;

impl Source<'_> {
    /// "balance = 70" for what these events change, with the last of them.
    pub fn assigned(self, node: NodeId, events: &dyn Fn(EventIndex) -> bool) -> Option<(EventIndex, Text)> {
        let mut own = self.story.changes.iter().filter(|it| it.node == node && it.fields != 0 && events(it.event));
        let first = own.next()?.event;
        let last = own.next_back().map_or(first, |change| change.event);
        Some((last, self.tag(self.compare(node, (first, last), Change::visible), last)?))
    }

    pub(super) fn tag(self, mut changes: Vec<Change>, event: EventIndex) -> Option<Text> {
        changes.retain(|change| self.is_shown(change, event));
        sort_by_key(&mut changes, |change| {
            (!self.diagnosis.quotes(&change.place.field), !self.is_noted(&change.place))
        });

        let words = self.words()?;
        let tags = changes.iter().take(CHANGES_MAX).map(|change| words.change(change));
        (!changes.is_empty()).then(|| joined(tags, "; "))
    }

    pub(super) fn is_shown(self, change: &Change, event: EventIndex) -> bool {
        let place = &change.place;
        let node = NodeId(place.node);
        let is_quoted = self.diagnosis.quotes(&place.field);

        match (self.component(node), &self.diagnosis.reason) {
            (Some(Component::Queue), _) => is_quoted,
            (Some(Component::Redis), _) => place.field == KEYS && (is_quoted || !self.is_plain_command(event)),
            (Some(_), Some(_)) => is_quoted || self.handled(event).is_some_and(|it| self.method(it) == "add"),
            (_, None) => true,
            (None, Some(reason)) if is_quoted => !reason.is_flag() && !self.is_history(change, event),
            (None, Some(_)) if self.is_noted(place) => true,
            (None, Some(reason)) => {
                self.is_shared(place, event)
                    || [change.added(), change.removed()].concat().iter().any(|it| reason.names(it))
            }
        }
    }

    /// Whether a note is about it.
    fn is_noted(self, place: &Place) -> bool {
        self.diagnosis.deciding_places().any(|own| own.overlaps(place)) || self.is_said_lost(place)
    }

    /// Whether another task consults a field of this name. What a task keeps for itself shows in its own messages.
    fn is_shared(self, place: &Place, event: EventIndex) -> bool {
        let task = self.activity(event).and_then(Activity::task);
        let is_alike = |other| self.node_of(other).is_some_and(|node| self.role(node) == self.role(NodeId(place.node)));
        let is_rival = |other| {
            self.node_of(other) == self.node_of(event) || self.handled(other).is_some_and(|it| self.is_request(it))
        };

        let mut readers =
            (0..=self.last).zip(&self.diagnosis.activities).filter(|(_, it)| it.consults.contains(&place.field));
        readers.any(|(other, it)| it.task() != task && is_alike(other) && is_rival(other) && self.is_in_slice(other))
    }

    /// Whether a caller only appends the result that its arrow shows, with nothing or too much to compare it with.
    fn is_history(self, change: &Change, event: EventIndex) -> bool {
        let response = self.handled(event).filter(|message| !self.is_request(*message));
        let activity = response.and_then(|response| self.activity(self.sent(response)));
        let is_result =
            activity.is_some_and(|it| matches!(&it.result[..], [result] if change.added() == [&result.value]));
        let count = self.writes_to(&change.place).take_while(|event| *event <= self.last).count();
        is_result && (count > HISTORY_MAX || (count == 1 && self.diagnosis.verdict_places().count() == 1))
    }

    /// Whether a Redis's arrow already says what it stores.
    fn is_plain_command(self, event: EventIndex) -> bool {
        self.handled(event)
            .is_some_and(|message| ["set", "incr", "delete", "delete_if"].contains(&self.method(message)))
    }

    /// "Initially, stock[pen] = 5", for the tables that the run touches and the fields that its verdict names.
    pub fn initial_state(self, columns: &[Column]) -> Option<Text> {
        let words = self.words()?;
        let mut states: Vec<(Vec<NodeId>, Text)> = Vec::new();
        for node in self.run.topology.nodes.iter().filter_map(|spec| ProgramNode::of(&*spec.node)) {
            let mut values = Change::initial(node);
            values.retain(|value| self.is_worth_stating(value));
            let is_shown = columns.iter().any(|column| column.nodes.contains(&NodeId(node.me)));
            if !is_shown || !(1..=INITIAL_MAX).contains(&values.len()) {
                continue;
            }

            let state = joined(values.iter().map(|value| words.change(value)), ", ");
            match states.iter_mut().find(|(_, own)| *own == state) {
                Some((nodes, _)) => nodes.push(NodeId(node.me)),
                None => states.push((vec![NodeId(node.me)], state)),
            }
        }

        let line = |(nodes, state): &(Vec<NodeId>, Text)| {
            let names = self.names(nodes);
            let verb = if nodes.len() == 1 { "has" } else { "have" };
            say!("{names} {verb} {state}", "{names:#}上{state:#}")
        };
        let all = joined(states.iter().take(CHANGES_MAX).map(line), "; ");
        (!states.is_empty()).then(|| say!("Initially, {all}", "初始状态：{all:#}"))
    }

    /// Zero, an empty collection or a word such as "idle" is where everything starts.
    fn is_worth_stating(self, Change { place, after, .. }: &Change) -> bool {
        let is_set = match after {
            Some(Recorded::Int(number)) => *number != 0,
            Some(Recorded::Text(text)) => !place.keys.is_empty() || !text.chars().all(char::is_alphabetic),
            Some(Recorded::List(items) | Recorded::Set(items)) => !items.is_empty(),
            value => matches!(value, Some(Recorded::Dict(_))),
        };
        let is_touched =
            || self.sent_in(0..self.last).filter_map(|it| self.access(it)).any(|it| it.place.overlaps(place));
        is_set && (self.diagnosis.quotes(&place.field) || is_touched())
    }
}
