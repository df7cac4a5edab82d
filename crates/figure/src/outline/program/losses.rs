//! The fields that a crash resets.

use crate::outline::Source;
use faultline_explanation::components::KEYS;
use faultline_explanation::{Component, FieldChange, Place, Recorded};
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StretchKind};
use faultline_text::Text;

/// Of one field.
#[derive(Debug)]
pub(super) struct Loss {
    node: NodeId,
    crash: EventIndex,
    /// The restart, or the crash if none comes before the last row.
    noticed: EventIndex,
    changes: Vec<FieldChange>,
    /// Where the node first depends on the field again.
    pub first_use: Option<EventIndex>,
}

impl Loss {
    pub fn has(&self, place: &Place) -> bool {
        self.changes.iter().any(|change| change.place.overlaps(place))
    }
}

/// Those that the node goes on to use, that the verdict names, or that may be the work which a liveness failure waits for.
pub(super) fn of(source: Source) -> Vec<Loss> {
    let mut all = Vec::new();
    for outage in &source.run.trace.stretches {
        if outage.what != StretchKind::Down || outage.from > source.last {
            continue;
        }

        let node = outage.node;
        let crash = outage.from;
        let restart =
            (crash..=source.last).find(|it| source.node_of(*it) == Some(node) && source.restarted(*it).is_some());

        let mut changes = source.changes(crash);
        let start = restart.and_then(|restart| source.restarted(restart));
        changes.retain(|change| {
            !source.is_durable(&change.place) && !start.is_some_and(|it| recovers(source, it, change))
        });
        for changes in changes.chunk_by(|one, other| one.place.field == other.place.field) {
            let field = &changes[0].place.field;
            let first_use = first_use(source, node, crash, &changes[0]);
            let loss = Loss { node, crash, noticed: restart.unwrap_or(crash), changes: changes.to_vec(), first_use };

            let is_pending = source.violation() != source.invariant_violation() && !changes[0].removed().is_empty();
            let is_data = source.is(node, Component::Redis) && field == KEYS && restart.is_some();
            if first_use.is_some()
                || is_data
                || is_pending
                || source.diagnosis.verdict_places().any(|place| loss.has(place))
            {
                all.push(loss);
            }
        }
    }
    all
}

/// The first event after a crash at which a node depends on a field that it has lost.
fn first_use(source: Source, node: NodeId, crash: EventIndex, lost: &FieldChange) -> Option<EventIndex> {
    let mut later = source.later_activities(node, crash).take_while(|(event, _)| *event <= source.last);
    let (used, _) = later.find(|(_, it)| it.uses.contains(&lost.place.field))?;

    // A flag that the node sets again before it looks has lost nothing.
    let is_flag = matches!(lost.before, Some(Recorded::Bool(_)));
    let restored = source.writes_to(&lost.place).find(|event| *event > crash);
    if is_flag && restored.is_some_and(|restored| restored < used) {
        return None;
    }
    Some(used)
}

/// Whether a node's startup code puts a lost value back. A counter that it goes on to use may only have reached it again.
fn recovers(source: Source, start: EventIndex, lost: &FieldChange) -> bool {
    source.activity(start).is_some_and(|activity| !activity.uses.contains(&lost.place.field))
        && source.changes(start).iter().any(|change| change.place == lost.place && change.after == lost.before)
}

impl<'a> Source<'a> {
    pub(super) fn is_durable(self, place: &Place) -> bool {
        let Some(system) = self.system() else { return false };
        let mut fields = system.nodes[usize::from(place.node)].fields.iter();
        fields.any(|field| field.is_durable && system.module.name(field.name) == place.field)
    }

    /// The most important field that a node has lost, if this event restarts it.
    pub(crate) fn loss_note(self, event: EventIndex) -> Option<Text> {
        self.words()?.loss(&self.main_loss(event)?.changes)
    }

    /// Whether a note says that it is lost.
    pub(super) fn is_said_lost(self, place: &Place) -> bool {
        let own = self.diagnosis.losses.iter().filter(|loss| loss.has(place));
        own.filter_map(|loss| self.main_loss(loss.noticed)).any(|loss| loss.has(place))
    }

    fn main_loss(self, event: EventIndex) -> Option<&'a Loss> {
        let diagnosis = self.diagnosis;
        diagnosis.losses.iter().filter(|loss| loss.noticed == event).min_by_key(|loss| {
            let is_in_verdict = diagnosis.verdict_places().any(|it| loss.has(it));
            let is_deciding = diagnosis.deciding_places().any(|it| loss.has(it));
            let is_flag = matches!(loss.changes[0].before, Some(Recorded::Bool(_)));
            (!is_in_verdict, !is_deciding, is_flag)
        })
    }

    /// The calls with which nodes begin after a crash that has lost a field.
    pub(crate) fn recovery_calls(self) -> impl Iterator<Item = MessageIndex> {
        self.diagnosis.losses.iter().filter_map(move |loss| {
            let first = self.sent_in(loss.crash..self.last).find(|it| self.message(*it).name.from == loss.node);
            first.filter(|it| self.parent(*it).is_none())
        })
    }
}
