//! The limits on a SQL file, which `docs/reference/sql-syntax.md` states. Others are in `faultline_sql`.

use faultline_sql::{Error, SOURCE_BYTES_MAX, TEXT_BYTES_MAX};
use faultline_text::{Text, say};

use crate::refusal::Result;
use crate::script::Line;

/// In a whole text.
const LINES: usize = 1_000_000;
/// The locks of one deadlock in a log, and their records.
pub(crate) const LOGGED_RECORDS: usize = 5_000;
pub(crate) const TABLES: usize = 64;
/// In one table.
pub(crate) const COLUMNS: usize = 200;
/// In one table.
pub(crate) const INDEXES: usize = 32;
/// Inserted by the setup, or by one session.
const ROWS: usize = 1000;
/// In one session.
pub(crate) const STATEMENTS: usize = 50;
/// In one statement.
pub(crate) const SUBQUERIES: usize = 16;
/// The recursion depth of `sqlparser`, which must fit WebAssembly's stack of 1 MB even in unoptimised code.
pub(crate) const RECURSION: usize = 16;
/// Native frames are about twice as large.
pub(crate) const STACK_BYTES: usize = 8 << 20;
/// Brackets within brackets.
pub(crate) const NESTING: usize = 12;
/// The operators and keywords on one path through a statement. `sqlparser` builds a chain without recursion, but the
/// resulting tree is dropped recursively.
pub(crate) const OPERATORS: usize = 256;
/// The height of an expression, which the engines evaluate recursively. A chain of `AND` or `OR` counts once.
pub(crate) const HEIGHT: usize = 32;
/// The size of an expression, after `BETWEEN` and `CASE` have repeated their operands.
pub(crate) const TERMS: usize = 2000;

pub(crate) fn enforce(count: usize, limit: usize, en: &'static str, zh: &'static str) -> Result<()> {
    if count <= limit {
        return Ok(());
    }
    let what = Text::new(en, zh);
    Err(Error::new(say!(
        "The limit is {limit} {what}. Keep only what the race needs.",
        "{what:#}的上限是 {limit}。请只保留重现问题所需的部分。"
    )))
}

pub(crate) fn rows(count: usize) -> Result<()> {
    enforce(count, ROWS, "inserted rows in the setup or in a session", "初始化部分或单个会话插入行数")
}

/// A whole text, with any log in it.
pub(crate) fn text(source: &str) -> Result<()> {
    if source.len() <= TEXT_BYTES_MAX && source.matches('\n').count().max(source.matches('\r').count()) < LINES {
        return Ok(());
    }
    Err(Error::new(Text::new(
        "The limit is 16 MB and 1,000,000 lines of text. Keep only the part of the log with the deadlock.",
        "文本的上限是 16 MB、1,000,000 行。请只保留日志中包含死锁的部分。",
    )))
}

/// The SQL with its comments and prose.
pub(crate) fn post(lines: &[Line]) -> Result<()> {
    let bytes = lines.iter().map(|line| line.text.len() + 1).sum();
    enforce(bytes, 4 * SOURCE_BYTES_MAX, "bytes of SQL and prose", "SQL 和说明文字的字节数")
}

pub(crate) fn sql_bytes(bytes: usize) -> Result<()> {
    enforce(bytes, SOURCE_BYTES_MAX, "bytes of SQL", "SQL 字节数")
}
