//! The values of the fields of an InnoDB record, which a log prints as bytes.

use std::collections::BTreeSet;

use faultline_database::{Collation, Datum, Engine, Schema, Type};
use faultline_sql::answer::Span;
use faultline_sql::log::{Field, KeyPart, Log, LoggedRecord, Party, RecordLock, Zone};

use super::zone::{self, MINUTE};
use crate::syntax::string_literal;

/// The lengths of the transaction ID and the roll pointer, which follow the key in the clustered index.
const SYSTEM_FIELDS: [usize; 2] = [6, 7];
const SUPREMUM: &[u8] = b"supremum";
/// The bytes that a group of a `DECIMAL` takes, by its number of digits.
const GROUP_BYTES: [usize; 10] = [0, 1, 1, 2, 2, 3, 3, 4, 4, 4];

fn unsigned(bytes: &[u8]) -> Option<u64> {
    (1..=8).contains(&bytes.len()).then(|| bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte)))
}

/// The sign bit is inverted, so that the bytes sort as the numbers do.
fn signed(bytes: &[u8]) -> Option<i128> {
    Some(i128::from(unsigned(bytes)?) - (1 << (8 * bytes.len() - 1)))
}

fn text(bytes: &[u8]) -> Option<&str> {
    std::str::from_utf8(bytes).ok().filter(|text| !text.contains(char::is_control))
}

fn date(bytes: &[u8]) -> Option<String> {
    if bytes.len() != 3 {
        return None;
    }

    let packed = signed(bytes)?;
    Some(format!("{:04}-{:02}-{:02}", packed >> 9, packed >> 5 & 15, packed & 31))
}

fn date_and_time(bytes: &[u8]) -> Option<String> {
    let packed = signed(bytes.get(..5)?)?;
    // MySQL stores `year * 13 + month`, because a month may be zero.
    let months = packed >> 22;
    let day = packed >> 17 & 31;
    let hour = packed >> 12 & 31;
    let minute = packed >> 6 & 63;
    let second = packed & 63;

    let fraction = &bytes[5..];
    let digits = unsigned(fraction).map(|it| format!(".{it:0width$}", width = 2 * fraction.len())).unwrap_or_default();
    Some(format!("{:04}-{:02}-{day:02} {hour:02}:{minute:02}:{second:02}{digits}", months / 13, months % 13))
}

/// Each nine digits take four bytes. A negative number has all its bits inverted.
fn decimal(bytes: &[u8], precision: u8, scale: u8) -> Option<String> {
    let is_negative = bytes.first()? & 0x80 == 0;
    let mut bytes = Vec::from_iter(bytes.iter().map(|byte| if is_negative { !byte } else { *byte }));
    bytes[0] ^= 0x80;

    let whole = usize::from(precision.checked_sub(scale)?);
    let scale = usize::from(scale);
    let mut text = String::from(if is_negative { "-0" } else { "0" });
    let mut rest = &bytes[..];
    let whole_groups = [vec![whole % 9], vec![9; whole / 9]].concat();
    let fraction_groups = [vec![9; scale / 9], vec![scale % 9]].concat();
    let point = if scale > 0 { "." } else { "" };
    for (separator, groups) in [("", whole_groups), (point, fraction_groups)] {
        text += separator;
        for digits in groups.iter().copied().filter(|digits| *digits > 0) {
            let (group, later) = rest.split_at_checked(GROUP_BYTES[digits])?;
            text += &format!("{:0digits$}", unsigned(group)?);
            rest = later;
        }
    }
    Some(text)
}

/// The whole characters at the start of a text that is cut.
fn prefix(bytes: &[u8]) -> Option<&str> {
    let valid = bytes.utf8_chunks().next()?.valid();
    // A cut leaves at most three bytes of a character.
    if bytes.len() - valid.len() > 3 {
        return None;
    }
    text(valid.as_bytes())
}

/// The text that stands for a value whose end is not in the log.
pub(super) fn stand_in(field: &Field, kind: &Type) -> Option<Datum> {
    let Field::Cut(bytes, _) = field else { return None };
    value(&Field::Whole(prefix(bytes)?.into()), kind, None)
}

/// Whether the model has a value of this type as a text with a character for each byte.
fn is_binary(kind: &Type) -> bool {
    matches!(kind, Type::Text { length: None, collation: Collation::Binary, .. })
}

/// The SQL for a value of a binary column.
pub(super) fn binary_literal(value: &Datum, kind: &Type) -> Option<String> {
    let Datum::Collated(letters, _) = value else { return None };
    let bytes: Option<Vec<u8>> = letters.chars().map(|letter| u8::try_from(letter).ok()).collect();
    let bytes = bytes.filter(|_| is_binary(kind))?;
    Some(text(&bytes).map_or_else(|| hexadecimal(&bytes), |text| string_literal(text, Engine::InnoDb)))
}

/// The microseconds since 1970 of a `TIMESTAMP`. A `DATETIME` starts with its sign instead.
pub(super) fn utc(field: &Field, kind: &Type) -> Option<i64> {
    let (Field::Whole(bytes), Type::Timestamp { .. }) = (field, kind) else { return None };
    let (seconds, fraction) = bytes.split_at_checked(4).filter(|_| bytes[0] < 0x80)?;
    // Each byte of the fraction has two digits.
    let unit = 100_u64.pow(3_u32.checked_sub(fraction.len() as u32)?);
    Some((unsigned(seconds)? * 1_000_000 + unsigned(fraction).unwrap_or(0) * unit) as i64)
}

/// `None` unless the field is known, and of this type as the model has it.
pub(super) fn value(field: &Field, kind: &Type, zone: Option<Zone>) -> Option<Datum> {
    let bytes = match field {
        Field::Null => return Some(Datum::Null),
        Field::Whole(bytes) => bytes,
        Field::Cut(..) | Field::Unread => return None,
    };
    let written = match kind {
        Type::Integer { is_unsigned: true, .. } | Type::Enum(_) => Datum::number(&unsigned(bytes)?.to_string())?,
        Type::Integer { .. } | Type::Boolean => Datum::number(&signed(bytes)?.to_string())?,
        Type::Decimal(digits) => Datum::number(&decimal(bytes, digits.as_ref()?.0, digits.as_ref()?.1)?)?,
        Type::Text { .. } if is_binary(kind) => {
            Engine::InnoDb.text(&String::from_iter(bytes.iter().copied().map(char::from)))
        }
        Type::Text { .. } => Engine::InnoDb.text(text(bytes)?),
        Type::Date => Engine::InnoDb.text(&date(bytes)?),
        Type::Timestamp { .. } => match (utc(field, kind), zone) {
            (Some(micros), Some(Zone::MinutesEast(minutes))) => Datum::Timestamp(micros + minutes * MINUTE),
            (Some(micros), _) => Datum::Timestamp(micros),
            (None, _) => Engine::InnoDb.text(&date_and_time(bytes)?),
        },
    };
    kind.stored(Engine::InnoDb, written).ok()
}

/// As SQL, with the type that the bytes suggest.
fn inferred(field: &Field) -> String {
    match field {
        Field::Null => "NULL".to_owned(),
        Field::Unread => "?".to_owned(),
        Field::Cut(bytes, _) => prefix(bytes).map_or_else(|| hexadecimal(bytes), quoted) + "…",
        Field::Whole(bytes) => inferred_whole(bytes),
    }
}

fn inferred_whole(bytes: &[u8]) -> String {
    let is_integer = [1, 2, 3, 4, 8].contains(&bytes.len());
    // Only its first byte suggests a time: a `DATETIME` from 1970 to 2047, or a `DATE` from 1920 to 2175.
    let time = match bytes {
        [0x99, ..] if bytes.len() == 5 => date_and_time(bytes),
        [0x8f | 0x90, ..] => date(bytes),
        _ => None,
    };
    if let Some(text) = time.as_deref().or(text(bytes)) {
        return quoted(text);
    }

    // A signed integer starts with a set bit, unless it is negative. An unsigned one rarely gets that large.
    let number = match bytes {
        [0x7f..=0xff, ..] if is_integer => signed(bytes),
        _ if is_integer => unsigned(bytes).map(i128::from),
        _ => None,
    };
    number.map_or_else(|| hexadecimal(bytes), |number| number.to_string())
}

fn quoted(text: &str) -> String {
    Engine::InnoDb.text(text).literal()
}

fn hexadecimal(bytes: &[u8]) -> String {
    format!("0x{}", String::from_iter(bytes.iter().map(|byte| format!("{byte:02X}"))))
}

/// The number of fields in a record's key.
fn key_length(index: &str, fields: &[Field]) -> usize {
    // A unique index can be the clustered one. Unlike a text of six bytes, a transaction ID starts with zero.
    let is_clustered = index == "PRIMARY" || index == "GEN_CLUST_INDEX";
    let are_system_fields = |pair: &[Field]| {
        matches!(pair, [Field::Whole(id), Field::Whole(pointer)]
            if [id.len(), pointer.len()] == SYSTEM_FIELDS && (is_clustered || id[0] == 0))
    };
    // A key has at least one field, so the system fields never come first.
    match fields.windows(2).skip(1).position(are_system_fields) {
        Some(position) => position + 1,
        None if !is_clustered => fields.len(),
        // The key ends at the latest where the two system fields would fill the record, and perhaps at an unread field.
        None => {
            let read = fields.iter().take_while(|field| **field != Field::Unread).count();
            (read + 1).min(fields.len().saturating_sub(SYSTEM_FIELDS.len())).max(1).min(fields.len())
        }
    }
}

/// Gives each record its key, with the types of a schema if there is one. One without any known field is dropped.
pub(super) fn name_records(log: &mut Log, schema: Option<&Schema>) {
    complete_cut_fields(log);
    let zone = schema.and_then(|schema| zone::of(log, schema));
    log.zone = zone;
    for lock in log.parties.iter_mut().flat_map(|party| party.locks_mut()) {
        lock.records.retain(|record| record.fields.iter().any(|field| *field != Field::Unread));
        let (types, identifying) = schema.and_then(|schema| key_types(schema, lock)).unwrap_or_default();
        for record in &mut lock.records {
            let length = if types.is_empty() { key_length(&lock.index, &record.fields) } else { types.len() };
            name(record, length, &types, zone);
            record.values.truncate(identifying);
        }
    }
}

/// The types of the fields in an index's key, and how many of them identify a record. A hidden row ID has no type.
fn key_types<'s>(schema: &'s Schema, lock: &RecordLock) -> Option<(Vec<Option<&'s Type>>, usize)> {
    let (table, index) = super::rows::place(schema, lock)?;
    let table = &schema.tables[table];
    let types = Vec::from_iter(table.entry_columns(index).map(|column| Some(&table.definition(column)?.kind)));
    let index = &table.indexes()[index];
    let identifying = if index.is_unique { index.columns.len() } else { types.len() };
    Some((types, identifying))
}

fn name(record: &mut LoggedRecord, length: usize, types: &[Option<&Type>], zone: Option<Zone>) {
    record.values.clear();
    if matches!(&record.fields[..], [Field::Whole(bytes)] if bytes.starts_with(SUPREMUM)) {
        return;
    }

    let mut literals = Vec::new();
    for (position, field) in record.fields.iter().take(length).enumerate() {
        let kind = types.get(position).copied().flatten();
        if let Some(kind) = kind
            && let Some(value) = value(field, kind, zone)
        {
            literals.push(binary_literal(&value, kind).unwrap_or_else(|| value.literal()));
            record.values.push(KeyPart::Value(value));
        } else {
            literals.push(inferred(field));
            record.values.push(match kind.and_then(|kind| stand_in(field, kind)) {
                Some(Datum::Collated(start, _)) => KeyPart::Start(start.to_string()),
                _ => KeyPart::Unknown,
            });
        }
    }
    record.key = Some(if let [only] = &literals[..] { only.clone() } else { format!("({})", literals.join(", ")) });
}

/// A statement that waits for a record usually names its key. That is not so for the record after a gap.
fn complete_cut_fields(log: &mut Log) {
    let mut completed: Vec<(RecordLock, LoggedRecord, LoggedRecord)> = Vec::new();
    for party in &log.parties {
        let Some(request) = party.record_request() else { continue };
        let Some(sql) = party.whole_sql() else { continue };
        let Some(cut) = request.records.first() else { continue };
        if !matches!(request.span, Span::Record | Span::NextKey) {
            continue;
        }

        let mut whole = cut.clone();
        for field in &mut whole.fields {
            if let Some(text) = completion(field, sql) {
                *field = Field::Whole(text.into());
            }
        }
        completed.push((request.clone(), cut.clone(), whole));
    }

    for lock in log.parties.iter_mut().flat_map(|party| party.locks_mut()) {
        let in_index = Vec::from_iter(completed.iter().filter(|(request, ..)| request.is_in_index_of(lock)));
        for record in &mut lock.records {
            if let Some((.., whole)) = in_index.iter().find(|(_, cut, _)| cut == record) {
                record.clone_from(whole);
            }
        }
    }
}

/// The log with keys that a draft can insert. The start of a cut key stands for it only if that decides every comparison.
///
/// # Errors
///
/// A key whose missing end matters.
pub(super) fn with_usable_keys(log: &Log) -> Result<Log, String> {
    let statements = Vec::from_iter(log.parties.iter().filter_map(Party::whole_sql));
    let mut usable = log.clone();
    for lock in usable.parties.iter_mut().flat_map(|party| party.locks_mut()) {
        let locks = log.parties.iter().flat_map(Party::locks).filter(|other| other.is_in_index_of(lock));
        let neighbours = Vec::from_iter(locks.flat_map(|other| &other.records));
        for record in &mut lock.records {
            for position in 0..key_length(&lock.index, &record.fields) {
                let Field::Cut(bytes, _) = &record.fields[position] else { continue };
                let has_twin = neighbours.iter().any(|it| {
                    it.address != record.address && it.fields.get(..=position) == record.fields.get(..=position)
                });
                let is_named = prefix(bytes).is_some_and(|start| statements.iter().any(|sql| sql.contains(start)));

                // Another statement may name the row, which this one has found through another index.
                let fitting =
                    BTreeSet::from_iter(statements.iter().filter_map(|sql| completion(&record.fields[position], sql)));
                match fitting.first() {
                    Some(only) if fitting.len() == 1 && !has_twin && lock.span == Span::Record => {
                        record.fields[position] = Field::Whole(only.as_bytes().to_vec());
                    }
                    _ if has_twin || is_named => return Err(record.key.clone().unwrap_or_default()),
                    _ => {}
                }
            }
        }
    }
    Ok(usable)
}

/// The statement's only string that begins as a cut field does, and is as long. `CHAR` pads a shorter one with spaces.
fn completion<'s>(field: &Field, sql: &'s str) -> Option<&'s str> {
    let Field::Cut(start, length) = field else { return None };
    let strings = sql.split('\'').skip(1).step_by(2).chain(sql.split('"').skip(1).step_by(2));

    let mut fitting = Vec::new();
    for string in strings.filter(|string| !string.is_empty()) {
        let is_whole = string.as_bytes().starts_with(start) && length.is_none_or(|length| length == string.len());
        let is_padded = start.trim_ascii_end() == string.as_bytes() && start.ends_with(b" ");
        if (is_whole || is_padded) && !fitting.contains(&string) {
            fitting.push(string);
        }
    }
    if let [only] = fitting[..] { Some(only) } else { None }
}
