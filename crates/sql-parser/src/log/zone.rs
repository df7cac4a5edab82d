//! The time zone of a log's sessions, from a statement that names the `TIMESTAMP` of the record that it waits for.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use faultline_database::{Datum, Engine, Schema};
use faultline_sql::answer::Span;
use faultline_sql::log::{Log, Zone};

use super::{field, rows};
use crate::script::begins_any;

pub(super) const MINUTE: i64 = 60_000_000;
const OFFSET_MINUTES: RangeInclusive<i64> = -12 * 60..=14 * 60;
const OFFSET_STEP: i64 = 15 * MINUTE;

pub(super) fn of(log: &Log, schema: &Schema) -> Option<Zone> {
    let mut has_timestamp = false;
    let mut offsets = BTreeSet::new();
    for party in &log.parties {
        let Some(lock) = party.record_request() else { continue };
        let (Some((table, index)), Some(record)) = (rows::place(schema, lock), lock.records.first()) else { continue };
        let table = &schema.tables[table];

        // Only a search for equal values waits for a record that has them.
        let mut is_sought = matches!(lock.span, Span::Record | Span::NextKey);
        for (column, field) in table.entry_columns(index).zip(&record.fields) {
            let Some(definition) = table.definition(column) else { break };
            let literals = given(party.whole_sql().unwrap_or_default(), &definition.name);
            is_sought &= !literals.is_empty();

            let Some(stored) = field::utc(field, &definition.kind) else { continue };
            has_timestamp = true;
            for literal in literals.into_iter().filter(|_| is_sought) {
                if let Ok(Datum::Timestamp(local)) =
                    definition.kind.stored(Engine::InnoDb, Engine::InnoDb.text(literal))
                    && let Some(offset) = local.checked_sub(stored)
                    && offset % OFFSET_STEP == 0
                    && OFFSET_MINUTES.contains(&(offset / MINUTE))
                {
                    offsets.insert(offset / MINUTE);
                }
            }
        }
    }

    let only = offsets.first().filter(|_| offsets.len() == 1);
    has_timestamp.then(|| only.map_or(Zone::Unknown, |minutes| Zone::MinutesEast(*minutes)))
}

/// The strings that a statement may insert in a column or compare it with by `=`. Any other value is an empty one.
fn given<'s>(sql: &'s str, column: &str) -> Vec<&'s str> {
    if begins_any(sql, "INSERT|REPLACE") {
        return sql.split('\'').skip(1).step_by(2).collect();
    }

    let lower = sql.to_ascii_lowercase();
    let condition = lower.find("where").unwrap_or(lower.len());
    let mut strings = Vec::new();
    for (at, name) in lower.match_indices(&column.to_ascii_lowercase()).filter(|(at, _)| *at > condition) {
        let is_whole = !sql[..at].ends_with(|letter: char| letter.is_alphanumeric() || letter == '_');
        if is_whole && let Some(value) = sql[at + name.len()..].trim_start_matches(['`', ' ', '\n']).strip_prefix('=') {
            let string = value.trim_start().strip_prefix('\'').and_then(|rest| rest.split('\'').next());
            strings.push(string.unwrap_or_default());
        }
    }
    strings
}
