//! What `mysql`, `psql` and `pg_dump` print around statements.
//!
//! Only known output is skipped. Any other line is read as SQL, so that a misspelt statement is an error.

use faultline_database::Engine;

use super::{Record, begins, begins_any, is_in_word};

const MESSAGES: &str = "Query OK|Empty set|Records: |Rows matched:|Database changed|No query specified|ERROR: |DETAIL: |\
    HINT: |CONTEXT: |NOTICE: |WARNING: |Time: |You are now connected|Reading table information|You can turn off this|\
    错误:|描述:|提示:|背景:|时间：|+--|***|```";

const LOCK_ERRORS: [&str; 2] = ["Deadlock found when trying to get lock", "Lock wait timeout exceeded"];

/// Messages with numbers, each of which is written as 0.
const COUNTS: &str = "0 row in set|0 rows in set|(0 row)|(0 rows)|(0 行记录)|ERROR 0|Process 0 waits|INSERT 0 0|UPDATE 0|\
    DELETE 0|COPY 0";

const COMMAND_TAGS: &str =
    "BEGIN|START TRANSACTION|COMMIT|ROLLBACK|SET|SAVEPOINT|RELEASE|CREATE TABLE|CREATE INDEX|ALTER TABLE|DROP TABLE";

pub(crate) struct Prompt {
    pub client: Engine,
    /// In bytes.
    pub length: usize,
    pub is_continuation: bool,
}

pub(crate) fn prompt(line: &str) -> Option<Prompt> {
    let end = line.find(['>', '#'])?;
    let label = line[..end].trim_start();
    let length = end + 1;

    if line[end..].starts_with('>') {
        let has_account = label.split_once('@').is_some_and(|(user, _)| ["root", "(root", "admin"].contains(&user));
        if label == "-" || has_account || begins_any(label, "mysql|MariaDB") {
            return Some(Prompt { client: Engine::InnoDb, length, is_continuation: label == "-" });
        }
    }

    // psql prints the database, the state of the statement and that of the transaction, as in `shop=*#`.
    let label = label.trim_end_matches(['*', '!']);
    let database = label.strip_suffix(['=', '-', '('])?;
    let is_name = database.starts_with(is_in_word) && database.chars().all(|c| is_in_word(c) || "@-.:".contains(c));
    let is_separate = line[length..].chars().next().is_none_or(char::is_whitespace);
    if !is_name || !is_separate {
        return None;
    }
    Some(Prompt { client: Engine::Postgres, length, is_continuation: !label.ends_with('=') })
}

pub(crate) fn is_message(line: &str) -> bool {
    let line = line.trim();
    let mut shape: Vec<char> = line.chars().take(40).map(|c| if c.is_ascii_digit() { '0' } else { c }).collect();
    shape.dedup_by(|next, last| *next == '0' && *last == '0');
    begins_any(line, MESSAGES) || begins_any(&String::from_iter(shape), COUNTS) || is_lock_error(line)
}

/// MySQL's message by itself, or after whichever prefix a client gives it, such as `[Err] 1213 - `.
fn is_lock_error(line: &str) -> bool {
    let Some((prefix, _)) = LOCK_ERRORS.iter().find_map(|message| line.split_once(message)) else { return false };
    let mut words = prefix.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty());
    !prefix.contains(['\'', '"']) && words.all(|word| begins_any(word, "ERR|ERROR|CODE|SQL|HY"))
}

/// Whether this may be psql's confirmation of the preceding statement.
pub(super) fn is_command_tag(line: &str) -> bool {
    COMMAND_TAGS.split('|').any(|tag| tag == line.trim())
}

/// Whether this may be a field of a row that `\G` printed.
pub(super) fn is_field(line: &str) -> bool {
    line.trim_start().split_once(':').is_some_and(|(name, _)| !name.contains(' ')) && !line.trim_end().ends_with(';')
}

/// Where the statement begins in the output of `SHOW CREATE TABLE`.
pub(crate) fn shown_definition(line: &str) -> Option<usize> {
    let start = line.find("CREATE TABLE ")?;
    let label = line[..start].trim();
    (label.starts_with('|') || begins(label, "Create Table:")).then_some(start)
}

/// The number of lines before the footer, if `lines` begin with one of psql's tables.
pub(super) fn psql_table(lines: &[&str]) -> Option<usize> {
    let [header, rule, rows @ ..] = lines else { return None };
    let is_rule = rule.trim().starts_with("---") && rule.trim().chars().all(|letter| matches!(letter, '-' | '+'));
    if !is_rule || header.contains(';') {
        return None;
    }
    let count = rows.iter().position(|row| is_message(row) || row.ends_with(';') || row.starts_with("--"))?;
    rows[count].trim_start().starts_with(&format!("({count} ")).then_some(count + 2)
}

/// The cells of a printed row, in which `null` stands for `NULL`.
pub(super) fn cells(row: &str, null: &str) -> Vec<Option<String>> {
    row.split('|').map(str::trim).map(|cell| (cell != null).then(|| cell.to_owned())).collect()
}

/// The inverse of [`cells`], in `mysql`'s format.
pub(super) fn printed_row(record: &Record) -> String {
    let cells = Vec::from_iter(record.fields.iter().map(|field| field.as_deref().unwrap_or("NULL")));
    format!("| {} |", cells.join(" | "))
}

/// The inverse of [`copied_fields`].
pub(super) fn copied_row(record: &Record) -> String {
    let escaped =
        |text: &String| text.replace('\\', "\\\\").replace('\t', "\\t").replace('\n', "\\n").replace('\r', "\\r");
    Vec::from_iter(record.fields.iter().map(|field| field.as_ref().map_or("\\N".to_owned(), escaped))).join("\t")
}

/// The fields of a row in the text format of `COPY`, unless it has a numeric escape, which `pg_dump` never writes.
pub(super) fn copied_fields(row: &str) -> Option<Vec<Option<String>>> {
    row.split('\t').map(|field| if field == "\\N" { Some(None) } else { unescape(field).map(Some) }).collect()
}

fn unescape(field: &str) -> Option<String> {
    let mut text = String::new();
    let mut letters = field.chars();
    while let Some(letter) = letters.next() {
        if letter != '\\' {
            text.push(letter);
            continue;
        }
        text.push(match letters.next()? {
            'b' => '\u{8}',
            'f' => '\u{C}',
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            'v' => '\u{B}',
            'x' | '0'..='7' => return None,
            other => other,
        });
    }
    Some(text)
}
