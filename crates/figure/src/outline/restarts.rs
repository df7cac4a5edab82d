//! The fields of a node's card that differ after a restart.

use super::Source;
use super::labels::joined;
use faultline_protocol::card::{Field, FieldValue};
use faultline_sim::trace::{EventIndex, NodeId, StretchKind};
use faultline_text::{Text, say};

/// How many fields a row names.
const FIELDS_MAX: usize = 2;

/// "promised: 1.1 → none" for the fields that differ between a node's crash and its `start`.
pub(super) fn reset(source: Source, node: NodeId, start: EventIndex) -> Option<Text> {
    let mut stretches = source.run.trace.stretches.iter();
    let outage = stretches.rfind(|it| it.node == node && it.what == StretchKind::Down && it.from < start)?;
    let before = fields_at(source, node, outage.from.checked_sub(1)?);
    let after = fields_at(source, node, start);

    let changes = before.iter().zip(&after).filter_map(|(old, new)| change(old, new));
    let text = joined(changes.take(FIELDS_MAX), "; ");
    if text == Text::NONE { None } else { Some(text) }
}

fn fields_at(source: Source, node: NodeId, event: EventIndex) -> Vec<Field> {
    source.worded_run().scene(event).cards.into_iter().nth(node.index()).unwrap_or_default().fields
}

fn change(old: &Field, new: &Field) -> Option<Text> {
    if old.label != new.label || old.value == FieldValue::Absent || matches!(new.value, FieldValue::Wrong(_)) {
        return None;
    }

    let was = value(old)?;
    let is = value(new)?;
    if is == was {
        return None;
    }

    let label = &new.label;
    Some(say!("{label}: {was} → {is}", "{}：{} → {}", label.zh, was.zh, is.zh))
}

/// `None` for a lease or a log, which are pictures.
fn value(field: &Field) -> Option<Text> {
    match &field.value {
        FieldValue::Absent => Some(Text::new("none", "无")),
        FieldValue::Text(text) | FieldValue::Wrong(text) => Some(text.clone()),
        FieldValue::Abridged(texts) => texts.first().cloned(),
        FieldValue::Lease(_) | FieldValue::Log { .. } => None,
    }
}
