//! The fields of a node's card as a row names them: what a program assigns, and what a restart loses.

use super::labels::{joined, titled};
use super::{Source, code, components};
use crate::run::Run;
use faultline_protocol::card::{Card, Field, FieldValue, Icon, literal};
use faultline_sim::payload::Tone;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{EventIndex, NodeId, StepKind, StretchKind};
use faultline_text::{Text, say};

/// How many fields of one node a row names.
const FIELDS_MAX: usize = 2;
/// A longer dict is shown by the entries that changed.
const VALUE_CHARS_MAX: usize = 32;

/// "balance = 70" for the fields that these events change, with the last of those events.
pub(super) fn assigned(
    source: Source,
    node: NodeId,
    events: &dyn Fn(EventIndex) -> bool,
) -> Option<(EventIndex, Text)> {
    let changes = || source.story.changes.iter().filter(|it| it.node == node && it.fields != 0 && events(it.event));
    let last = changes().next_back()?.event;
    let card = card_at(source, node, last);
    let mut fields: Vec<&Field> = among(&card, changes().fold(0, |fields, change| fields | change.fields)).collect();

    // A queue's contents repeat its arrows.
    fields.retain(|field| card.icon != Icon::Queue || is_quoted(source, field));
    if source.story.note.is_some() {
        let matters = |field: &&Field| is_quoted(source, field) || source.diagnosis.involves(node, &field.label.en);
        let has_better = fields.iter().any(matters);
        let is_noise = |field: &Field| {
            (has_better && (is_flag(field) || is_counter(field)))
                || (is_flag(field) && source.kind(source.trigger_at_node(last)) == StepKind::Start)
                || repeats_arrow(source, &card, field, last)
        };
        fields.retain(|field| matters(field) || !is_noise(field));
    }

    sort_by_key(&mut fields, |field| !is_quoted(source, field));
    let assignments = fields.into_iter().filter_map(assignment);
    Some((last, listed(assignments.map(|it| components::state(card.icon, it)))?))
}

fn is_counter(field: &Field) -> bool {
    value(field).is_some_and(|value| value.en.parse::<i64>().is_ok())
}

fn is_flag(field: &Field) -> bool {
    value(field).is_some_and(|value| ["True", "False"].contains(&&*value.en))
}

/// Whether an event sends a request of its own accord, or handles a response.
pub(super) fn is_callers(source: Source, event: EventIndex) -> bool {
    match source.handled(event) {
        Some(message) => source.message(message).payload.tone() != Tone::Request,
        None => !source.sent_in(event..event + 1).is_empty() && !source.is_timeout(source.trigger_at_node(event)),
    }
}

/// A lone Redis's keys follow from its commands, and a flag that a caller sets as it calls says only that it has.
fn repeats_arrow(source: Source, card: &Card, field: &Field, event: EventIndex) -> bool {
    if let Some(message) = source.handled(event) {
        let is_plain = ["set", "incr", "delete"].iter().any(|it| source.message(message).name.kind.starts_with(it));
        let is_alone = || source.icons.iter().filter(|icon| **icon == Icon::Cache).count() == 1;
        return card.icon == Icon::Cache && is_plain && is_alone();
    }

    let is_set = value(field).is_some_and(|value| value.en == "True");
    is_set && !source.sent_in(event..event + 1).is_empty() && !source.is_timeout(source.trigger_at_node(event))
}

/// For each node, a bit for each field that the violated property reads.
pub(super) fn quoted(source: Source) -> Vec<u32> {
    let bits = |card: &Card| {
        let read = card.fields.iter().zip(0..u32::BITS).filter(|(field, _)| is_quoted(source, field));
        read.fold(0, |bits, (_, bit)| bits | 1 << bit)
    };
    source.run.scene(source.decisive).cards.iter().map(bits).collect()
}

/// Whether an event changes more than a number in a field that the violated property reads. Without a violation, any field counts.
pub(super) fn changes_quoted(source: Source, event: EventIndex) -> bool {
    source
        .story
        .changes
        .iter()
        .filter(|change| change.event == event && change.fields != 0 && !change.is_routine)
        .any(|change| source.story.note.is_none() || source.diagnosis.is_quoted(change.node, change.fields))
}

/// "Initially DB's stock = {pen: 5}", for a program's tables and the fields that its violated property reads, unless they start empty.
pub(super) fn initial(source: Source) -> Option<Text> {
    let mut all = Vec::new();
    for (card, node) in source.run.scene(0).cards.iter().zip(0..=u8::MAX) {
        let name = source.run.topology.name(NodeId(node));
        // A word such as "idle" is a state from which everything starts.
        let is_set =
            |field: &&Field| value(field).is_some_and(|it| it.en != "0" && !it.en.chars().all(char::is_alphabetic));
        let is_read =
            |field: &&Field| card.icon == Icon::Database || quotes(source, &format!("{name}.{} ", field.label.en));
        let equations = card
            .fields
            .iter()
            .filter(is_read)
            .filter(is_set)
            .filter_map(equation)
            .map(|it| components::state(card.icon, it));
        let owner = source.name(NodeId(node));
        all.extend(equations.map(|it| say!("{owner}'s {it}", "{owner:#}的 {}", it.zh)));
    }
    let all = listed(all.into_iter())?;
    Some(say!("Initially {all}", "初始状态：{}", all.zh))
}

fn quotes(source: Source, words: &str) -> bool {
    source.story.note.as_ref().is_some_and(|note| note.text.en.contains(words))
}

/// Whether the reason for a violation quotes one of a node's fields.
pub(super) fn is_named(source: Source, node: NodeId) -> bool {
    quotes(source, &format!(" {}.", source.run.topology.name(node)))
}

/// The reason for a violation quotes the fields that the property reads.
fn is_quoted(source: Source, field: &Field) -> bool {
    is_read(source, &field.label.en)
}

/// The same by its name.
pub(super) fn is_read(source: Source, field: &str) -> bool {
    quotes(source, &format!(".{field} "))
}

/// The fields whose bits are set.
fn among(card: &Card, bits: u32) -> impl Iterator<Item = &Field> {
    card.fields.iter().zip(0..u32::BITS).filter(move |(_, bit)| bits >> bit & 1 == 1).map(|(field, _)| field)
}

/// A node's fields just before its crash, and at its `start`.
fn across_outage(source: Source, node: NodeId, start: EventIndex) -> Option<[Vec<Field>; 2]> {
    let mut stretches = source.run.trace.stretches.iter();
    let outage = stretches.rfind(|it| it.node == node && it.what == StretchKind::Down && it.from < start)?;
    Some([outage.from.checked_sub(1)?, start].map(|event| card_at(source, node, event).fields))
}

/// A field that a crash resets.
#[derive(Debug)]
pub(super) struct Loss {
    pub node: NodeId,
    pub crash: EventIndex,
    pub field: String,
}

/// Of every restart up to the last row.
pub(super) fn losses(source: Source) -> Vec<Loss> {
    let mut all = Vec::new();
    for outage in source.run.trace.stretches.iter().filter(|it| it.what == StretchKind::Down) {
        let node = outage.node;
        let start = (outage.from..=source.last)
            .filter(|it| source.node_of(*it) == Some(node))
            .find_map(|it| source.restarted(it));
        let fields = start.and_then(|start| lost_fields(source, node, start)).unwrap_or_default();
        all.extend(fields.iter().map(|field| Loss { node, crash: outage.from, field: field.label.en.to_string() }));
    }
    all
}

/// "seen = {1}" for what a program's node has lost at its `start`.
pub(super) fn lost(source: Source, node: NodeId, start: EventIndex) -> Option<Text> {
    let fields = lost_fields(source, node, start)?;
    let equations = fields.iter().filter_map(equation).take(FIELDS_MAX);
    let lost: Vec<Text> = equations.map(|it| components::state(source.icon(node), it)).collect();
    (!lost.is_empty()).then(|| Text::list(lost))
}

/// The values that a node had before its crash, and that are back to their initial ones at its `start`.
fn lost_fields(source: Source, node: NodeId, start: EventIndex) -> Option<Vec<Field>> {
    let [before, after] = across_outage(source, node, start)?;
    let initial = card_at(source, node, 0).fields;
    let is_reset = |index: &usize| {
        let [was, is, first] = [&before, &after, &initial].map(|fields| fields.get(*index).and_then(value));
        was != is
            && is == first
            && before[*index].value != FieldValue::Absent
            && !is_durable(source, node, &before[*index])
    };
    Some((0..before.len()).filter(is_reset).map(|index| before[index].clone()).collect())
}

/// Whether every class that has a field of this name declares it durable. A built-in component has no class.
fn is_durable(source: Source, node: NodeId, field: &Field) -> bool {
    if matches!(source.icon(node), Icon::Cache | Icon::Database | Icon::Queue) {
        return false;
    }

    let Some(program) = source.run.scenario.own_source() else { return false };
    let start = format!("    {} = ", field.label.en);
    let declarations = || program.text().lines().filter_map(|code| code.strip_prefix(&start));
    declarations().next().is_some() && declarations().all(|value| value.starts_with("durable("))
}

/// "paid = 10" for a write that survives a crash before its fsync. No tag has it, because a card waits for the fsync.
pub(super) fn surviving(source: Source, crash: EventIndex) -> Option<Text> {
    let node = source.node_of(crash).filter(|_| source.is_crash(crash))?;
    let [before, after] = [crash.checked_sub(1)?, crash].map(|event| card_at(source, node, event).fields);
    let is_new = |field: &&Field| before.iter().any(|old| old.label == field.label && value(old) != value(field));

    let mut written: Vec<&Field> =
        after.iter().filter(is_new).filter(|field| is_durable(source, node, field)).collect();
    sort_by_key(&mut written, |field| !is_quoted(source, field));
    listed(written.into_iter().filter_map(assignment))
}

/// "promised: 1.1 → none" for the fields that differ between a node's crash and its `start`.
pub(super) fn reset(source: Source, node: NodeId, start: EventIndex) -> Option<Text> {
    let [before, after] = across_outage(source, node, start)?;
    let change = |(old, new): (&Field, &Field)| {
        let label = &new.label;
        let was = value(old).filter(|_| old.label == new.label && old.value != FieldValue::Absent)?;
        let is = value(new).filter(|is| *is != was && !matches!(new.value, FieldValue::Wrong(_)))?;
        Some(say!("{label}: {was} → {is}", "{}：{} → {}", label.zh, was.zh, is.zh))
    };
    listed(before.iter().zip(&after).filter_map(change))
}

/// A program's field just after an event.
pub(super) fn value_at(run: &Run, node: NodeId, name: &str, event: EventIndex) -> Option<Text> {
    run.scene(event).cards.get(node.index())?.fields.iter().find(|field| field.label.en == name).and_then(content)
}

/// A node's fields that are not empty, by name.
pub(super) fn values_at(source: Source, node: NodeId, event: EventIndex) -> Vec<(String, Text)> {
    let fields = card_at(source, node, event).fields;
    let present = fields.iter().filter(|field| field.value != FieldValue::Absent);
    present.filter_map(|field| Some((field.label.en.to_string(), value(field)?))).collect()
}

/// Every "node.field" with its value at the end of a run.
pub(super) fn finals(run: &Run) -> Vec<(String, Text)> {
    let mut all = Vec::new();
    for (card, node) in run.scene(run.len().saturating_sub(1)).cards.iter().zip(0..=u8::MAX) {
        let name = run.topology.name(NodeId(node));
        all.extend(card.fields.iter().filter_map(|it| Some((format!("{name}.{}", it.label.en), content(it)?))));
    }
    all
}

/// A card does not tell `None` from an empty collection.
fn content(field: &Field) -> Option<Text> {
    if field.value == FieldValue::Absent { Some(Text::new("empty", "空")) } else { value(field) }
}

fn card_at(source: Source, node: NodeId, event: EventIndex) -> Card {
    source.run.scene(event).cards.into_iter().nth(node.index()).unwrap_or_default()
}

fn listed(fields: impl Iterator<Item = Text>) -> Option<Text> {
    Some(joined(fields.take(FIELDS_MAX), "; ")).filter(|text| *text != Text::NONE)
}

fn assignment(field: &Field) -> Option<Text> {
    let label = &field.label;
    let fits = |text: &Text| text.en.chars().count() <= VALUE_CHARS_MAX;
    let excerpt = match &field.value {
        FieldValue::Abridged(texts) if !texts.first().is_some_and(fits) => texts.get(1),
        _ => None,
    };
    match excerpt {
        Some(excerpt) => Some(subscripted(&label.en, &excerpt.en).unwrap_or_else(|| titled(label, excerpt))),
        None if field.value == FieldValue::Absent => Some(say!("{label} is now empty", "{} 已清空", label.zh)),
        None => equation(field),
    }
}

/// "orders[a] = 1" for a card's single change "a=1".
fn subscripted(field: &str, change: &str) -> Option<Text> {
    let [key, value] = code::split(change, "=")[..] else { return None };
    (!key.contains(['.', ' '])).then(|| literal(format!("{field}[{key}] = {value}")))
}

fn equation(field: &Field) -> Option<Text> {
    let label = &field.label;
    let value = value(field)?;
    Some(say!("{label} = {value}", "{} = {}", label.zh, value.zh))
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
