//! The fields of a node's card as a row names them: what a program assigns, and what a restart loses.

use super::Source;
use super::labels::{joined, titled};
use faultline_protocol::card::{Field, FieldValue};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{EventIndex, NodeId, StretchKind};
use faultline_text::{Text, say};

/// How many fields of one node a row names.
const FIELDS_MAX: usize = 2;
/// A longer dict is shown by the entries that changed.
const VALUE_CHARS_MAX: usize = 40;

/// "balance = 70" for the fields that these events change.
pub(super) fn assigned(source: Source, node: NodeId, events: &dyn Fn(EventIndex) -> bool) -> Option<Text> {
    let changes = || source.story.changes.iter().filter(|it| it.node == node && it.fields != 0 && events(it.event));
    let changed = changes().fold(0, |fields, change| fields | change.fields);
    let fields = fields_at(source, node, changes().next_back()?.event);
    let mut fields: Vec<&Field> =
        fields.iter().zip(0..u32::BITS).filter(|(_, bit)| changed >> bit & 1 == 1).map(|(it, _)| it).collect();

    // The reason for a violation quotes the fields that the property reads.
    let reason = source.story.note.as_ref().map_or("", |note| &note.text.en);
    sort_by_key(&mut fields, |field| !reason.contains(&format!(".{}", field.label.en)));
    listed(fields.into_iter().filter_map(assignment))
}

/// "promised: 1.1 → none" for the fields that differ between a node's crash and its `start`.
pub(super) fn reset(source: Source, node: NodeId, start: EventIndex) -> Option<Text> {
    let mut stretches = source.run.trace.stretches.iter();
    let outage = stretches.rfind(|it| it.node == node && it.what == StretchKind::Down && it.from < start)?;
    let before = fields_at(source, node, outage.from.checked_sub(1)?);
    let after = fields_at(source, node, start);

    let change = |(old, new): (&Field, &Field)| {
        let label = &new.label;
        let was = value(old).filter(|_| old.label == new.label && old.value != FieldValue::Absent)?;
        let is = value(new).filter(|is| *is != was && !matches!(new.value, FieldValue::Wrong(_)))?;
        Some(say!("{label}: {was} → {is}", "{}：{} → {}", label.zh, was.zh, is.zh))
    };
    listed(before.iter().zip(&after).filter_map(change))
}

fn fields_at(source: Source, node: NodeId, event: EventIndex) -> Vec<Field> {
    source.run.scene(event).cards.into_iter().nth(node.index()).unwrap_or_default().fields
}

fn listed(fields: impl Iterator<Item = Text>) -> Option<Text> {
    Some(joined(fields.take(FIELDS_MAX), "; ")).filter(|text| *text != Text::NONE)
}

fn assignment(field: &Field) -> Option<Text> {
    let label = &field.label;
    let fits = |text: &Text| text.en.chars().count() <= VALUE_CHARS_MAX;
    let excerpt = match &field.value {
        FieldValue::Abridged(texts) if !texts.first().is_some_and(fits) => {
            texts.iter().find(|it| fits(it)).or(texts.last())
        }
        _ => None,
    };
    let value = value(field)?;
    Some(match excerpt {
        Some(excerpt) => titled(label, excerpt),
        None if field.value == FieldValue::Absent => say!("{label} is cleared", "{label:#}已清空"),
        None => say!("{label} = {value}", "{} = {}", label.zh, value.zh),
    })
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
