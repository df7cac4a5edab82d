//! `SET`, and the modes of a transaction.

use faultline_database::{Begin, Engine, Isolation};
use faultline_text::say;

use crate::refusal::{At, Result, Unsupported, excerpt};
use crate::syntax::Cursor;

/// Settings that affect neither locks nor results. The searches let every wait last, and detect every deadlock.
const IRRELEVANT: &str = "names|character_set_client|character_set_results|collation_connection|client_encoding|\
    client_min_messages|application_name|search_path|check_function_bodies|xmloption|row_security|default_tablespace|\
    default_with_oids|escape_string_warning|sql_notes|sql_log_bin|gtid_purged|synchronous_commit|log_lock_waits|\
    deadlock_timeout|innodb_lock_wait_timeout|innodb_print_all_deadlocks|innodb_status_output|innodb_status_output_locks|\
    extra_float_digits";

/// Settings with the values that the model assumes.
const ASSUMED: [(&str, &str); 5] = [
    (
        "statement_timeout|lock_timeout|idle_in_transaction_session_timeout|transaction_timeout|sql_safe_updates",
        "0|off",
    ),
    ("standard_conforming_strings|foreign_key_checks|unique_checks|innodb_deadlock_detect", "1|on"),
    ("enable_seqscan|enable_bitmapscan", "0|off|false"),
    ("time_zone|timezone", "+00:00|utc"),
    ("default_table_access_method", "heap"),
];

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Extent {
    Transaction,
    Session,
    Global,
}

#[derive(Clone, Copy, Default)]
pub(crate) struct Modes {
    pub isolation: Option<Isolation>,
    pub is_read_only: Option<bool>,
    takes_snapshot: bool,
}

pub(crate) enum Setting {
    Modes(Modes),
    Autocommit(bool),
    Irrelevant,
    /// In lower case. There is no value if it is a variable or a list.
    Other {
        name: String,
        value: Option<String>,
    },
}

impl Modes {
    pub fn read(cursor: &mut Cursor) -> Result<Modes> {
        use Isolation::{ReadCommitted, ReadUncommitted, RepeatableRead, Serializable};

        let levels = [ReadUncommitted, ReadCommitted, RepeatableRead, Serializable].map(|level| (level.name(), level));
        let mut modes = Modes::default();
        while !cursor.rest().is_empty() {
            cursor.refuse("DEFERRABLE", Unsupported::Deferred)?;
            if cursor.eat("ISOLATION LEVEL") {
                modes.isolation = Some(cursor.choose(&levels).ok_or_else(|| cursor.unexpected())?);
            } else if let Some(is_read_only) = cursor.choose(&[("READ ONLY", true), ("READ WRITE", false)]) {
                modes.is_read_only = Some(is_read_only);
            } else if cursor.eat("WITH CONSISTENT SNAPSHOT") {
                modes.takes_snapshot = true;
            } else {
                cursor.expect(",|NOT DEFERRABLE")?;
            }
        }
        Ok(modes)
    }

    pub fn applied_to(self, begin: Begin) -> Begin {
        Begin {
            isolation: self.isolation.or(begin.isolation),
            is_read_only: self.is_read_only.unwrap_or(begin.is_read_only),
            takes_snapshot: self.takes_snapshot || begin.takes_snapshot,
        }
    }
}

/// Reads what follows `SET`.
pub(crate) fn read(cursor: &mut Cursor, dialect: Engine) -> Result<Vec<(Extent, Setting)>> {
    cursor.refuse("CONSTRAINTS", Unsupported::Deferred)?;
    // In PostgreSQL, SESSION has no effect on the settings of a transaction.
    let session = if dialect == Engine::InnoDb { Extent::Session } else { Extent::Transaction };
    let forms = [
        ("TRANSACTION|LOCAL TRANSACTION", Extent::Transaction),
        ("SESSION TRANSACTION", session),
        ("SESSION CHARACTERISTICS AS TRANSACTION", Extent::Session),
        ("GLOBAL TRANSACTION", Extent::Global),
    ];
    if let Some(extent) = cursor.choose(&forms) {
        return Ok(vec![(extent, Setting::Modes(Modes::read(cursor)?))]);
    }
    if cursor.sees("search_path|LOCAL search_path") {
        return Ok(Vec::new());
    }

    // It ends with the transaction, so it never applies to one.
    if cursor.sees("LOCAL default_transaction_isolation") {
        return Err(cursor.unexpected());
    }

    let mut settings = Vec::new();
    loop {
        settings.push(assignment(&mut cursor.until(",")?, session)?);
        if !cursor.eat(",") {
            return cursor.finish().map(|()| settings);
        }
    }
}

/// `isolation_extent` is that of `transaction_isolation`.
fn assignment(cursor: &mut Cursor, isolation_extent: Extent) -> Result<(Extent, Setting)> {
    let extents =
        [("GLOBAL|PERSIST|@@GLOBAL .", Extent::Global), ("SESSION|LOCAL|@@SESSION .|@@LOCAL .", Extent::Session)];
    let mut extent = cursor.choose(&extents).unwrap_or(Extent::Session);
    let written =
        if cursor.eat("TIME ZONE") { "timezone".to_owned() } else { cursor.read(Some)?.value().to_ascii_lowercase() };
    let name = written.trim_start_matches("@@");
    cursor.eat("=|:=|TO");
    let value = match cursor.rest() {
        [value] if value.variable().is_none() => Some(value.value().to_ascii_lowercase()),
        _ => None,
    };

    let is_named = |names: &str| names.split('|').any(|own| own == name);
    let has_value = |values: &str| values.split('|').any(|own| Some(own) == value.as_deref());
    let setting = if is_named("transaction_isolation|tx_isolation|default_transaction_isolation") {
        if written.starts_with("@@") {
            extent = Extent::Transaction;
        } else if name == "transaction_isolation" && extent == Extent::Session {
            extent = isolation_extent;
        }
        let level = value.as_deref().and_then(Isolation::named).ok_or_else(|| cursor.unexpected())?;
        Setting::Modes(Modes { isolation: Some(level), ..Modes::default() })
    } else if name == "autocommit" && has_value("1|on|true|0|off|false") {
        Setting::Autocommit(has_value("1|on|true"))
    } else if is_named(IRRELEVANT) || ASSUMED.iter().any(|(names, values)| is_named(names) && has_value(values)) {
        Setting::Irrelevant
    } else {
        Setting::Other { name: name.to_owned(), value }
    };
    Ok((extent, setting))
}

pub(crate) fn refusal(statement: &str, line: u32) -> faultline_sql::Error {
    let statement = excerpt(statement);
    say!(
        "`{statement}` could change locks or results, and is not modelled here. Remove it to check with the server's default.",
        "`{statement}` 可能改变加锁或执行结果，在这里未建模。去掉它即可按服务器的默认设置检查。"
    ).at(line)
}
