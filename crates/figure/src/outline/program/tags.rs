//! Which of a program's assignments a row shows: in a failure, only those that something later depends on.

use super::execution::compare;
use crate::outline::Source;
use crate::outline::labels::joined;
use faultline_explanation::components::KEYS;
use faultline_explanation::{Activity, Component, FieldChange, Place, Recorded};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};
use faultline_text::Text;

/// How many changes of one node a row names.
const CHANGES_MAX: usize = 2;
/// A read and a durable write.
const RENEWAL_LATENCIES: u64 = 6;

impl Source<'_> {
    /// "balance = 70" for what these events change, with the last of them.
    pub fn assigned(self, node: NodeId, events: &dyn Fn(EventIndex) -> bool) -> Option<(EventIndex, Text)> {
        let mut own = self.story.changes.iter().filter(|it| it.node == node && it.fields != 0 && events(it.event));
        let first = own.next()?.event;
        let last = own.next_back().map_or(first, |change| change.event);
        Some((last, self.tag(compare(self.run, node, (first, last), FieldChange::visible), last)?))
    }

    pub(super) fn tag(self, mut changes: Vec<FieldChange>, event: EventIndex) -> Option<Text> {
        changes.retain(|change| self.is_shown(change, event));
        if changes.is_empty() {
            return None;
        }

        // The fields of the verdict come first, and then those of the notes.
        sort_by_key(&mut changes, |change| {
            (!self.diagnosis.quotes(&change.place.field), !self.is_noted(&change.place))
        });

        let words = self.words()?;
        let tags = changes.iter().take(CHANGES_MAX).map(|change| words.change(change, self.names_cells()));
        Some(joined(tags, "; "))
    }

    pub(super) fn is_shown(self, change: &FieldChange, event: EventIndex) -> bool {
        let place = &change.place;
        let node = NodeId(place.node);
        let is_quoted = self.diagnosis.quotes(&place.field);

        match (self.component(node), &self.diagnosis.reason) {
            (Some(Component::Queue), _) => is_quoted,
            (Some(Component::Redis), _) if !is_quoted && self.handled(event).is_some_and(|it| self.is_implied(it)) => {
                false
            }
            (Some(Component::Redis), _) => place.field == KEYS && (is_quoted || !self.is_plain_command(event)),
            (Some(_), Some(_)) => is_quoted || self.handled(event).is_some_and(|it| self.method(it) == "add"),
            (_, None) => true,
            (None, Some(reason)) if is_quoted => !reason.is_flag() && !self.is_momentary(change, event),
            (None, Some(_))
                if self.is_noted(place)
                    || self.activity(event).and_then(|it| it.recovery.as_ref()?.place()) == Some(place) =>
            {
                true
            }
            (None, Some(_)) if self.is_uncontended(change) => false,
            (None, Some(_)) => self.is_shared(place, event) || self.may_prevent_progress(place, event),
        }
    }

    /// Whether the verdict is about a column of a row.
    fn names_cells(self) -> bool {
        self.diagnosis.verdict_places().any(|place| place.keys.len() > 1)
    }

    /// Whether a note is about it.
    fn is_noted(self, place: &Place) -> bool {
        self.diagnosis.deciding_places().any(|own| own.overlaps(place)) || self.is_said_lost(place)
    }

    /// Whether another task consults a field of this name. What a task keeps for itself shows in its own messages.
    fn is_shared(self, place: &Place, event: EventIndex) -> bool {
        let task = self.activity(event).and_then(Activity::task);
        let role = self.role(NodeId(place.node));
        for (other, activity) in (0..=self.last).zip(&self.diagnosis.activities) {
            if !activity.consults.contains(&place.field) || activity.task() == task {
                continue;
            }

            let node = self.node_of(other);
            let is_rival = node.is_some_and(|node| self.role(node) == role)
                && (node == self.node_of(event) || self.handles_request(other));
            if is_rival && (self.is_in_slice(other) || self.invariant_violation().is_none()) {
                return true;
            }
        }
        false
    }

    /// Whether a flag is cleared only for the moment that it takes to renew it.
    fn is_momentary(self, FieldChange { place, after, .. }: &FieldChange, event: EventIndex) -> bool {
        let is_timer = matches!(self.kind(self.trigger_at_node(event)), StepKind::Fire(_));
        if !is_timer || *after != Some(Recorded::Bool(false)) {
            return false;
        }

        let cleared = self.synced(event).unwrap_or(event);
        let Some(renewed) = self.writes_to(place).find(|write| *write > cleared) else { return false };
        renewed <= self.last && self.at(renewed).since(self.at(event)) <= self.latencies(RENEWAL_LATENCIES)
    }

    /// Whether it is a flag such as `busy`, which is set for a while, and which no task finds set.
    fn is_uncontended(self, FieldChange { place, after, .. }: &FieldChange) -> bool {
        if !matches!(after, Some(Recorded::Bool(_))) || !place.keys.is_empty() {
            return false;
        }

        let writes: Vec<EventIndex> = self.writes_to(place).collect();
        if writes.len() <= 1 {
            return false;
        }

        // Each write toggles the flag, so it is set after an odd number of them.
        let is_set = |event| writes.partition_point(|write| *write < event) % 2 == 1;
        let mut activities = self.later_activities(NodeId(place.node), 0);
        !activities.any(|(event, it)| it.consults.contains(&place.field) && is_set(event))
    }

    /// Whether a liveness property fails, and the node goes on to test this field, as it would a cursor.
    fn may_prevent_progress(self, place: &Place, event: EventIndex) -> bool {
        let mut later = self.later_activities(NodeId(place.node), event);
        self.invariant_violation().is_none() && later.any(|(_, it)| it.consults.contains(&place.field))
    }

    /// Whether a Redis's arrow already says what it stores.
    fn is_plain_command(self, event: EventIndex) -> bool {
        self.handled(event)
            .is_some_and(|message| ["set", "incr", "delete", "delete_if"].contains(&self.method(message)))
    }
}
