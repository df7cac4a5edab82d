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
    let card_at = |event| source.worded_run().scene(event).cards.into_iter().nth(node.index()).unwrap_or_default();
    let [before, after] = [outage.from.checked_sub(1)?, start].map(|event| card_at(event).fields);

    let change = |(old, new): (&Field, &Field)| {
        let label = &new.label;
        let was = value(old).filter(|_| old.label == new.label && old.value != FieldValue::Absent)?;
        let is = value(new).filter(|is| *is != was && !matches!(new.value, FieldValue::Wrong(_)))?;
        Some(say!("{label}: {was} → {is}", "{}：{} → {}", label.zh, was.zh, is.zh))
    };
    let changes = before.iter().zip(&after).filter_map(change).take(FIELDS_MAX);
    Some(joined(changes, "; ")).filter(|text| *text != Text::NONE)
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
