//! The values of the fields of an InnoDB record, which a log prints as bytes.

use faultline_database::{Datum, Engine, Schema, Type};
use faultline_sql::log::{Log, LoggedRecord, RecordLock, Request};

/// The lengths of the transaction ID and the roll pointer, which follow the key in the clustered index.
const SYSTEM_FIELDS: [usize; 2] = [6, 7];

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
    let packed = signed(bytes).filter(|_| bytes.len() == 3)?;
    Some(format!("{:04}-{:02}-{:02}", packed >> 9, packed >> 5 & 15, packed & 31))
}

fn date_and_time(bytes: &[u8]) -> Option<String> {
    let packed = signed(bytes.get(..5)?)?;
    let months = packed >> 22;
    let [day, hour, minute, second] = [packed >> 17 & 31, packed >> 12 & 31, packed >> 6 & 63, packed & 63];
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
    let groups = [[vec![whole % 9], vec![9; whole / 9]].concat(), [vec![9; scale / 9], vec![scale % 9]].concat()];
    for (groups, point) in groups.iter().zip(["", "."]) {
        text += if groups.iter().any(|digits| *digits > 0) { point } else { "" };
        for digits in groups.iter().copied().filter(|digits| *digits > 0) {
            let (group, later) = rest.split_at_checked([0, 1, 1, 2, 2, 3, 3, 4, 4, 4][digits])?;
            text += &format!("{:0digits$}", unsigned(group)?);
            rest = later;
        }
    }
    Some(text)
}

/// `None` if the bytes are not of this type as the model has it.
pub(super) fn value(field: Option<&[u8]>, kind: &Type) -> Option<Datum> {
    let Some(bytes) = field else { return Some(Datum::Null) };
    let written = match kind {
        Type::Integer { is_unsigned: true, .. } | Type::Enum(_) => Datum::number(&unsigned(bytes)?.to_string())?,
        Type::Integer { .. } | Type::Boolean => Datum::number(&signed(bytes)?.to_string())?,
        Type::Decimal(digits) => Datum::number(&decimal(bytes, digits.as_ref()?.0, digits.as_ref()?.1)?)?,
        Type::Text { .. } => Engine::InnoDb.text(text(bytes)?),
        Type::Date => Engine::InnoDb.text(&date(bytes)?),
        // `TIMESTAMP` counts seconds, and `DATETIME` starts with its sign.
        Type::Timestamp { .. } if *bytes.first()? < 0x80 => {
            Datum::Timestamp(unsigned(bytes.get(..4)?)? as i64 * 1_000_000)
        }
        Type::Timestamp { .. } => Engine::InnoDb.text(&date_and_time(bytes)?),
    };
    kind.stored(Engine::InnoDb, written).ok()
}

/// As SQL, with the type that the bytes suggest.
fn inferred(field: Option<&[u8]>) -> String {
    let Some(bytes) = field else { return "NULL".to_owned() };
    let is_integer = [1, 2, 3, 4, 8].contains(&bytes.len());
    let number = match bytes {
        [0x7f..=0x88, ..] if is_integer => signed(bytes),
        _ if is_integer && text(bytes).is_none() => unsigned(bytes).map(i128::from),
        _ => None,
    };
    let time = match bytes {
        [0x99, ..] if bytes.len() == 5 => date_and_time(bytes),
        [0x8f | 0x90, ..] => date(bytes),
        _ => None,
    };

    let quoted = time.or_else(|| text(bytes).map(str::to_owned)).map(|text| Engine::InnoDb.text(&text).literal());
    let hexadecimal = || bytes.iter().fold("0x".to_owned(), |all, byte| format!("{all}{byte:02X}"));
    quoted
        .filter(|_| !matches!(bytes, [0x7f..=0x88, ..]))
        .or(number.map(|it| it.to_string()))
        .unwrap_or_else(hexadecimal)
}

/// The number of fields in a record's key.
pub(super) fn key_length(lock: &RecordLock, record: &LoggedRecord) -> usize {
    let lengths = Vec::from_iter(record.fields.iter().map(|field| field.as_ref().map_or(0, Vec::len)));
    let is_clustered = lock.index == "PRIMARY" || lock.index == "GEN_CLUST_INDEX";
    let system = lengths.windows(2).skip(1).position(|pair| pair == SYSTEM_FIELDS).filter(|_| is_clustered);
    system.map_or(lengths.len(), |position| position + 1)
}

fn name(lock: &mut RecordLock, literal: impl Fn(usize, Option<&[u8]>) -> Option<String>) {
    let lengths = Vec::from_iter(lock.records.iter().map(|record| key_length(lock, record)));
    for (record, length) in lock.records.iter_mut().zip(lengths) {
        let fields = record.fields[..length].iter().map(Option::as_deref).enumerate();
        let values =
            Vec::from_iter(fields.map(|(position, field)| literal(position, field).unwrap_or_else(|| inferred(field))));
        record.key = match &values[..] {
            [only] if only == "'supremum'" => None,
            [only] => Some(only.clone()),
            _ => Some(format!("({})", values.join(", "))),
        };
    }
}

/// Gives each record its key. One whose fields the log has left out is dropped.
pub(super) fn name_records(lock: &mut RecordLock) {
    lock.records.retain(|record| !record.fields.is_empty());
    name(lock, |_, _| None);
}

/// Gives the records their keys again, with the types of a schema.
pub(super) fn retype(log: &mut Log, schema: &Schema) {
    for party in &mut log.parties {
        let request = if let Request::Record(lock) = &mut party.request { Some(lock) } else { None };
        for lock in party.holds.iter_mut().chain(request) {
            let Some((table, index)) = super::rows::place(schema, lock) else { continue };
            let table = &schema.tables[table];
            name(lock, |position, field| {
                let kind = &table.definition(table.entry_columns(index).nth(position)?)?.kind;
                value(field, kind).filter(|_| field != Some(b"supremum")).map(|value| value.literal())
            });
        }
    }
}
