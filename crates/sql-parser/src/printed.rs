//! The settings that a pasted result shows, such as that of `SELECT @@transaction_isolation`. Each becomes a `SET`.

use faultline_database::{Engine, Isolation};
use faultline_sql::answer::Note;
use faultline_text::{Text, say};

use crate::document::{Document, Entry};
use crate::refusal::Result;
use crate::syntax::Lexemes;

/// A variable of the server, in lower case.
struct Printed {
    line: u32,
    name: String,
    value: String,
    /// Whether it is only the default of new connections.
    is_global: bool,
}

/// The first level that is printed is the default, unless the setup sets one. A session that prints another has its own.
pub(crate) fn apply(document: &mut Document, dialect: Engine, notes: &mut Vec<Note>) -> Result<()> {
    let mut all = document.setup.iter().chain(document.sessions.iter().flat_map(|it| &it.entries)).flat_map(variables);
    if let Some(off) = all.find(|it| it.name.ends_with("autocommit") && ["0", "off"].contains(&&*it.value)) {
        document.setup.insert(0, Entry::new("SET autocommit = 0", off.line, dialect)?);
    }
    if document.setup.iter().any(sets_level) {
        return Ok(());
    }

    let in_sessions = Vec::from_iter(document.sessions.iter().map(|session| level(&session.entries)));
    let Some((line, default)) = level(&document.setup).or(in_sessions.iter().flatten().next().copied()) else {
        return Ok(());
    };
    document.setup.push(Entry::new(&setting(default, dialect), line, dialect)?);
    let name = default.name();
    let text = say!(
        "This result shows {name}, which is taken as the default isolation level.",
        "这个结果显示的是 {name}，已把它作为默认的隔离级别。"
    );
    notes.push(Note::new(Some(line), text));

    for (session, own) in document.sessions.iter_mut().zip(in_sessions) {
        if let Some((line, level)) = own.filter(|(_, level)| *level != default) {
            session.entries.insert(0, Entry::new(&setting(level, dialect), line, dialect)?);
        }
    }
    Ok(())
}

/// For a level that `\G` has printed, whose fields are not read.
pub(crate) fn unread(document: &Document) -> Option<Note> {
    let mut entries = document.setup.iter().chain(document.sessions.iter().flat_map(|it| &it.entries));
    let entry = entries.find(|entry| {
        entry.is_inspection() && mentions(entry, "isolation") && entry.records.iter().any(|it| it.fields.is_empty())
    })?;
    let text = Text::new(
        "The isolation level that \\G has printed is not read. Paste it as a table, or set it and remove this statement.",
        "无法读取 \\G 打印的隔离级别。请粘贴表格形式的结果，或直接设置该级别并删除这条语句。",
    );
    Some(Note::new(Some(entry.line), text))
}

/// The last that these statements print before they set one, with its line. That of the connection takes precedence.
fn level(entries: &[Entry]) -> Option<(u32, Isolation)> {
    let printed = entries.iter().take_while(|entry| !sets_level(entry)).flat_map(variables);
    let levels = printed.filter(|it| it.name.ends_with("isolation"));
    let levels = levels.filter_map(|it| Some((it.is_global, it.line, Isolation::named(&it.value)?)));
    levels.max_by_key(|(is_global, ..)| !is_global).map(|(_, line, level)| (line, level))
}

fn sets_level(entry: &Entry) -> bool {
    entry.lexemes.begin("SET|BEGIN|START") && mentions(entry, "isolation")
}

fn mentions(entry: &Entry, part: &str) -> bool {
    entry.lexemes.iter().any(|lexeme| lexeme.text.to_lowercase().contains(part))
}

/// `SELECT` and PostgreSQL's `SHOW` print a column for each, and `SHOW VARIABLES` a row.
fn variables(entry: &Entry) -> Vec<Printed> {
    let Some((header, rows)) = entry.records.split_first() else { return Vec::new() };
    if !entry.is_inspection() || entry.lexemes.include("FROM") {
        return Vec::new();
    }

    let mut all = Vec::new();
    for row in rows {
        let pairs = match &row.fields[..] {
            [name, value] if entry.lexemes.include("VARIABLES") => vec![(name, value)],
            fields => header.fields.iter().zip(fields).collect(),
        };
        for (name, value) in pairs {
            let [name, value] = [name, value].map(|it| it.as_deref().unwrap_or_default().to_lowercase());
            let is_global = name.starts_with("@@global") || entry.lexemes.begin("SHOW GLOBAL");
            all.push(Printed { line: entry.line, name, value, is_global });
        }
    }
    all
}

pub(crate) fn setting(level: Isolation, dialect: Engine) -> String {
    let scope = if dialect == Engine::InnoDb { "SESSION" } else { "SESSION CHARACTERISTICS AS" };
    format!("SET {scope} TRANSACTION ISOLATION LEVEL {}", level.name())
}
