//! InnoDB's lines for one lock: its mode, and the dump of its records.

use faultline_sql::answer::Span;
use faultline_sql::log::{Field, LoggedRecord, RecordLock};

use super::{between, number_after};

const DELETE_MARK: u32 = 32;
/// MySQL sets it in a record that was written after an instant `ALTER TABLE`.
const VERSION_MARK: u32 = 64;
/// No record has more.
const FIELDS_MAX: usize = 1_023;
const SPANS: [(&str, Span); 3] =
    [("insert intention", Span::InsertIntention), ("gap before rec", Span::Gap), ("rec but not gap", Span::Record)];

pub(super) struct Dump {
    pub lock: RecordLock,
    /// The ID of its transaction.
    pub owner: String,
    page: Option<u32>,
    /// Its records do not show that their table was altered instantly.
    is_mariadb: bool,
}

impl Dump {
    /// From `RECORD LOCKS space id 6 page no 3 … index PRIMARY of table … trx id 51 lock_mode X waiting`.
    pub fn begin(line: &str, is_mariadb: bool) -> Option<Dump> {
        let (_, line) = line.split_once("RECORD LOCKS")?;
        let index = between(line, " index ", " of ")?.trim().trim_matches(['`', '"']);
        let (_, mode) = line.split_once("lock_mode ").or(line.split_once("lock mode "))?;
        let is_exclusive = match mode.chars().next()? {
            'X' => true,
            'S' => false,
            _ => return None,
        };

        let (database, table) = table(line);
        let lock = RecordLock {
            database,
            table,
            partition: partition(line),
            index: index.to_owned(),
            span: SPANS.iter().find(|(words, _)| mode.contains(words)).map_or(Span::NextKey, |(_, span)| *span),
            is_exclusive,
            is_waiting: mode.contains("waiting"),
            records: Vec::new(),
        };
        let owner = between(line, " trx id ", " lock").unwrap_or_default().to_owned();
        Some(Dump { lock, owner, page: number_after(line, "page no "), is_mariadb })
    }

    /// Reads `Record lock, heap no 3 …` or a line of fields. Returns whether it has understood all of it.
    pub fn add(&mut self, line: &str) -> bool {
        if line.starts_with("Record lock") {
            let count = number_after(line, "n_fields ").unwrap_or(0) as usize;
            let marks = number_after(line, "info bits ").unwrap_or(0);
            self.lock.records.push(LoggedRecord {
                address: (self.page, number_after(line, "heap no ")),
                is_deleted: marks & DELETE_MARK != 0,
                may_be_reordered: self.is_mariadb || marks & VERSION_MARK != 0,
                fields: vec![Field::Unread; count.min(FIELDS_MAX)],
                ..LoggedRecord::default()
            });
            return true;
        }

        let Some(record) = self.lock.records.last_mut() else { return false };
        // An older record lacks the columns that were added instantly.
        record.may_be_reordered |= line.contains("SQL DEFAULT");
        let fields = numbered_fields(line);
        for (number, field) in &fields {
            if record.fields.len() <= *number {
                record.fields.resize(number + 1, Field::Unread);
            }
            record.fields[*number] = field.clone();
        }
        !fields.is_empty() && fields.iter().all(|(_, field)| *field != Field::Unread || line.contains("SQL DEFAULT"))
    }
}

/// The database and the table of a lock, without their quotes.
pub(super) fn table(line: &str) -> (String, String) {
    let name = between(line, " table ", " trx id").unwrap_or_default().split(" /*").next().unwrap_or_default();
    let (database, table) = name.rsplit_once(['.', '/']).unwrap_or(("", name));
    let unquoted = |name: &str| name.trim().trim_matches(['`', '"']).to_owned();
    (unquoted(database), unquoted(table))
}

/// From ``/* Partition `p0`, Subpartition `s1` */``.
fn partition(line: &str) -> Option<String> {
    let names = between(line, "/* Partition ", " */")?;
    Some(names.replace(", Subpartition ", "#").replace(['`', '"'], ""))
}

/// Old servers print all fields on one line.
fn numbered_fields(line: &str) -> Vec<(usize, Field)> {
    let mut fields = Vec::new();
    let Some((number, mut rest)) = line.split_once(':') else { return fields };
    let Ok(first) = number.parse::<usize>() else { return fields };

    for number in first..FIELDS_MAX {
        let (own, later) = split_before_field(rest, number + 1);
        fields.push((number, field(own.trim_start())));
        if later.is_empty() {
            break;
        }
        rest = later;
    }
    fields
}

/// The text before the field with a number, and the text after that number.
fn split_before_field(text: &str, number: usize) -> (&str, &str) {
    let label = format!(" {number}: ");
    for (at, _) in text.match_indices(&label) {
        if text[..at].trim_end().ends_with(';') {
            return (&text[..at], &text[at + label.len()..]);
        }
    }
    (text, "")
}

/// `len 4; hex 80000014; asc     ;;`. Aurora writes `len=4; bufptr=0x…; hex= 80000014; …`.
fn field(text: &str) -> Field {
    if text.starts_with("SQL NULL") {
        return Field::Null;
    }

    let text = text.replacen("len=", "len ", 1).replacen("hex=", "hex", 1);
    let length = number_after(&text, "len ").map(|length| length as usize);
    let bytes = between(&text, "; hex", ";").and_then(|digits| bytes(digits.trim()));
    let Some(bytes) = bytes else { return Field::Unread };
    if Some(bytes.len()) != length {
        return Field::Unread;
    }

    if text.contains("; (total ") || text.contains("...(truncated)") {
        let total = number_after(&text, "; (total ").map(|total| total as usize);
        return Field::Cut(bytes, total);
    }
    Field::Whole(bytes)
}

fn bytes(digits: &str) -> Option<Vec<u8>> {
    (0..digits.len()).step_by(2).map(|at| u8::from_str_radix(digits.get(at..at + 2)?, 16).ok()).collect()
}
