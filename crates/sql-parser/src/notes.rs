//! The assumptions that a file's statements rely on, for the answer to state.

use faultline_database::{Engine, Statement};
use faultline_sql::answer::Note;
use faultline_sql::workload::Session;
use faultline_text::{Text, say};

use crate::block::WRITES;
use crate::clock::{CLOCKS, Clock};
use crate::document::{Document, Entry, Section};
use crate::schema::{Catalog, Class};
use crate::syntax::Lexemes;

/// A pattern, and what the model assumes about it.
const ASSUMPTIONS: [(&str, Text); 3] = [
    (
        "GET_LOCK|innodb_lock_wait_timeout",
        Text::new("A wait for a lock is assumed never to time out.", "假定锁等待不会超时。"),
    ),
    (
        "ROW_COUNT()",
        Text::new(
            "ROW_COUNT() counts the matched rows of an UPDATE, as with CLIENT_FOUND_ROWS.",
            "ROW_COUNT() 按 UPDATE 匹配的行数计算，相当于启用了 CLIENT_FOUND_ROWS。",
        ),
    ),
    ("hashtext", Text::new("Different strings are assumed to have different hashes.", "假定不同字符串的哈希值不同。")),
];

pub(crate) fn of(document: &Document, engine: Engine, dialect: Engine, clock: Clock) -> Vec<Note> {
    let mut notes = Vec::new();
    if engine != dialect {
        let [engine, dialect] = [engine, dialect].map(Engine::name);
        let text = say!(
            "This SQL is written for {dialect}. It is checked with the nearest types and the default collation of {engine}.",
            "这段 SQL 是按 {dialect} 语法写的。检查时使用 {engine} 中最接近的类型和默认排序规则。"
        );
        notes.push(Note::new(None, text));
    }

    let mut concurrent = document.sessions.iter().flat_map(|session| &session.entries);
    let asserted = document.assertions.iter().flat_map(|assertion| &assertion.entries);
    let checked: Vec<&Entry> = concurrent.clone().chain(asserted).collect();
    let stamp = (!checked.iter().any(|entry| compares_clock(entry))).then(|| (CLOCKS, clock.assumption()));
    for (pattern, text) in stamp.into_iter().chain(ASSUMPTIONS) {
        let first = checked.iter().find_map(|entry| entry.lexemes.get(entry.lexemes.locate(pattern)?));
        // A note with a line is a warning, which a default in a pasted schema does not deserve.
        if first.is_some() || document.setup.iter().any(|entry| entry.lexemes.include(pattern)) {
            notes.push(Note::new(first.map(|lexeme| lexeme.line), text));
        }
    }

    if let Some(entry) = document.setup.iter().find(|entry| entry.lexemes.begin("BEGIN|START TRANSACTION")) {
        let text = Text::new(
            "This transaction is part of the setup, so it commits before any session starts.",
            "这个事务属于初始化部分，会在所有会话开始之前提交。",
        );
        notes.push(Note::new(Some(entry.line), text));
    }
    if let Some(entry) = concurrent.find(|entry| entry.is_inspection()) {
        let text = match engine {
            Engine::InnoDb => Text::new(
                "Statements that only show the server's state are skipped.",
                "已跳过只用于查看服务器状态的语句。",
            ),
            Engine::Postgres => Text::new(
                "Statements that only show the server's state are skipped. SELECT 1 replaces one that could take a snapshot.",
                "已跳过只用于查看服务器状态的语句；可能建立快照的用 SELECT 1 代替。",
            ),
        };
        notes.push(Note::new(Some(entry.line), text));
    }
    notes
}

/// The assumptions that can change a verdict.
pub(crate) fn doubts(sessions: &[Section], assertions: &[Section], catalog: &Catalog, clock: Clock) -> Vec<Note> {
    let mut entries = sessions.iter().chain(assertions).flat_map(|section| &section.entries);
    let time = entries.find(|entry| compares_clock(entry)).map(|entry| {
        let assumption = clock.assumption();
        let text = say!(
            "{assumption} At another time, a comparison with it may match other rows.",
            "{assumption:#}换一个时间，与时钟的比较可能匹配到其他行。"
        );
        Note::new(Some(entry.line), text)
    });
    compared_float(sessions, assertions, catalog).into_iter().chain(time).collect()
}

/// A write that only stores the time does the same at any time.
fn compares_clock(entry: &Entry) -> bool {
    let lexemes = &entry.lexemes[..];
    let start = if lexemes.begin(WRITES) { lexemes.locate("WHERE|CASE|IF (") } else { Some(0) };
    start.is_some_and(|start| lexemes[start..].include(CLOCKS))
}

/// Rounding errors can decide a comparison of floating-point numbers, and the model has none.
fn compared_float(sessions: &[Section], assertions: &[Section], catalog: &Catalog) -> Option<Note> {
    let columns =
        catalog.schema.tables.iter().zip(&catalog.traits).flat_map(|(table, traits)| table.columns.iter().zip(traits));
    let floats: Vec<&str> = columns.filter(|(_, it)| it.class == Class::Approximate).map(|(it, _)| &*it.name).collect();

    let sessions = sessions.iter().flat_map(|session| &session.entries);
    let conditions = sessions.filter_map(|entry| entry.lexemes.get(entry.lexemes.locate("WHERE")?..));
    let assertions = assertions.iter().flat_map(|assertion| &assertion.entries).map(|entry| &entry.lexemes[..]);
    let is_float = |word: &str| floats.iter().any(|name| name.eq_ignore_ascii_case(word));
    let used = conditions.chain(assertions).flatten().find(|lexeme| lexeme.word().is_some_and(is_float))?;

    let text = Text::new(
        "The server rounds floating-point numbers, and the model does not. Use DECIMAL for a column that is compared.",
        "数据库会对浮点数做舍入，而模型不会。参与比较的列请使用 DECIMAL。",
    );
    Some(Note::new(Some(used.line), text))
}

/// A `BEGIN` inside a transaction usually means that two sessions were pasted as one.
pub(crate) fn nested_begin(session: &Session) -> Option<Note> {
    let mut is_open = false;
    let command = session.commands.iter().find(|command| {
        is_open &= !matches!(command.statement, Statement::Commit | Statement::Rollback);
        matches!(command.statement, Statement::Begin(_)) && std::mem::replace(&mut is_open, true)
    })?;
    let text = Text::new(
        "This BEGIN is inside an open transaction. If it belongs to another connection, put `-- session NAME` before it.",
        "这条 BEGIN 位于尚未结束的事务中。如果它属于另一个连接，请在它之前加上 `-- session 名称`。",
    );
    Some(Note::new(Some(command.line), text))
}
