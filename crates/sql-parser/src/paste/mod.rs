//! Reads a text as its statements and their sections, and keeps a list of all that it has to guess.
//!
//! A text without a guess is exact. Any other can be violated, but is never verified. So no rule here has to be right, and
//! none may refuse a text: only the SQL can be wrong.

mod columns;
pub(crate) mod inline;
mod schema;
mod sessions;

pub(crate) use prose::is_statement;

use std::collections::BTreeSet;

use faultline_database::Engine;
use faultline_sql::reading::{GUESSED, Proposal, Proposed, Section};
use faultline_sql::{Error, Workload, level_title, line_ranges};
use faultline_text::{Text, say};

use crate::clock::Clock;
use crate::document::{Document, Entry};
use crate::refusal::{At, Result, invalid};
use crate::script::{self, Kind, Line, Place, Script, begins_any, layout, marker, orm, prose};
use crate::{limits, printed};
use sessions::Assignment;

const FENCES: [&str; 8] = ["```", "~~~", "[code", "[/code", "<pre", "</pre", "<code", "</code"];
/// How many lines may turn out to be sentences, although they begin like statements.
const RETRIES_MAX: usize = 16;

pub(crate) struct Read {
    pub workload: Workload,
    /// The text is exact if there are none.
    pub guesses: Vec<Error>,
    pub proposal: Proposal,
}

/// A text without its markup, its tables and the prefixes of a log.
struct Prepared {
    lines: Vec<Line>,
    guesses: Vec<Error>,
    engine: Option<Engine>,
    logged: Option<Engine>,
    /// The positions of the lines that have turned out to be no SQL.
    prose: Vec<usize>,
}

struct Reading {
    script: Script,
    entries: Vec<Entry>,
    assignment: Assignment,
}

pub(crate) fn read(written: &[Line], engine: Option<Engine>, clock: Clock) -> std::result::Result<Read, Vec<Error>> {
    let mut text = Prepared::of(written, engine).map_err(|error| vec![error])?;
    let mut first_errors = None;
    loop {
        let errors = match text.read(clock) {
            Ok(read) => return Ok(read),
            Err(errors) => errors,
        };
        match errors[0].line.and_then(|line| text.sentence_on(line)) {
            Some(position) if text.prose.len() < RETRIES_MAX => text.prose.push(position),
            // Nothing is left.
            _ if errors[0].line.is_none() => return Err(first_errors.unwrap_or(errors)),
            _ => return Err(errors),
        }
        first_errors.get_or_insert(errors);
    }
}

/// The likelier engine, unless a text has syntax that only one accepts.
pub(crate) fn open_engine(lines: &[Line]) -> Option<Engine> {
    let script = Prepared::of(lines, None).and_then(|text| text.script()).ok()?;
    (!script.has_evidence).then_some(script.dialect)
}

pub(crate) fn has_sessions(lines: &[Line]) -> bool {
    match Prepared::of(lines, None).and_then(|text| text.reading()) {
        Ok(reading) => reading.assignment.has_sessions(&reading.entries),
        Err(_) => limits::post(lines).is_ok() && lines.iter().any(layout::begins_session),
    }
}

/// The setup beside a log, and the numbers of the other lines. They may quote any statement, because the log decides the verdict.
pub(crate) fn without_prose(written: &[Line]) -> (Vec<Line>, Vec<u32>) {
    let Ok(Reading { script, assignment, .. }) = Prepared::of(written, None).and_then(|text| text.reading()) else {
        return (written.to_vec(), Vec::new());
    };

    let mut setup = Vec::new();
    let mut skipped = Vec::from_iter(script.remarks.iter().filter(|it| it.kind == Kind::Prose).map(|it| it.line));
    for (source, (section, _)) in script.statements.iter().zip(&assignment.sections) {
        if *section == Section::Setup {
            setup.extend(
                script::lines(&source.written())
                    .into_iter()
                    .map(|it| Line { number: it.number - 1 + source.line, ..it }),
            );
        } else {
            skipped.push(source.line);
        }
    }
    (setup, skipped)
}

impl Prepared {
    fn of(written: &[Line], engine: Option<Engine>) -> Result<Prepared> {
        limits::post(written)?;
        let mut guesses = Vec::new();
        let logged = written.iter().any(|line| orm::is_from_postgres(&line.text)).then_some(Engine::Postgres);
        let mut lines = orm::filled(without_markup(written, &mut guesses))?;
        if !lines.iter().any(|line| crate::has_sessions(&line.text)) {
            lines = layout::without_tables(&lines, &mut guesses);
        }
        Ok(Prepared { lines, guesses, engine, logged, prose: Vec::new() })
    }

    fn script(&self) -> Result<Script> {
        Script::split(&self.lines, &self.prose, self.engine, self.logged)
    }

    fn reading(&self) -> Result<Reading> {
        let script = self.script()?;
        limits::sql_bytes(script.statements.iter().map(|source| source.written().len()).sum())?;
        let entries =
            script.statements.iter().map(|source| Entry::of(source, script.dialect)).collect::<Result<Vec<_>>>()?;
        let assignment = Assignment::of(&script, &entries);
        Ok(Reading { script, entries, assignment })
    }

    fn read(&self, clock: Clock) -> std::result::Result<Read, Vec<Error>> {
        let only = |error| vec![error];
        let reading = self.reading().map_err(only)?;
        let dialect = reading.script.dialect;
        let mut guesses = [&reading.assignment.guesses[..], &self.guesses].concat();

        // In a file that is otherwise exact, an unknown table is more likely a typing mistake.
        let has_tables = reading.script.statements.iter().any(|source| begins_any(&source.text, "CREATE"));
        let guessed_schema = if has_tables && guesses.is_empty() { None } else { schema::draft(&reading.entries) };
        if guessed_schema.is_some() {
            guesses.insert(0, invalid(
                "The tables, their keys and their rows are guessed from the statements. Add your own CREATE TABLE and rows.",
                "表、键和数据是根据语句推测的。请补上真实的 CREATE TABLE 和数据。",
            ));
        }

        let level = reading.script.level_in_prose();
        if let Some((line, level)) = level {
            let title = level_title(level);
            let name = level.name();
            guesses.push(say!("{name} is taken as the isolation level.", "隔离级别按{title:#}处理。").at(line));
        }

        let mut proposal = reading.proposal(&guesses, guessed_schema);
        let mut document = reading.document(proposal.guessed_schema.as_deref()).map_err(only)?;
        if let Some((line, level)) = level {
            let sql = printed::setting(level, dialect);
            document.setup.insert(0, Entry::new(&sql, line, dialect).map_err(only)?);
            proposal.statements.insert(0, Proposed { line, section: Section::Setup, sql: sql + ";" });
        }
        let workload = crate::workload(document, self.engine.unwrap_or(dialect), dialect, clock)?;
        Ok(Read { workload, guesses, proposal })
    }

    /// The position of a line with an error, if it may be a sentence that begins like a statement, such as "Insert deadlocks".
    fn sentence_on(&self, number: u32) -> Option<usize> {
        let script = self.script().ok();
        let statements = script.as_ref().map_or(&[][..], |it| &it.statements);
        let follows_sql = self.lines.iter().any(|line| line.number < number && is_statement(&line.text));
        let has_markers = self.lines.iter().any(|line| crate::has_sessions(&line.text));
        let has_prose = script.as_ref().is_some_and(|it| it.remarks.iter().any(|it| it.kind == Kind::Prose));

        for (position, Line { text, .. }) in self.lines.iter().enumerate().filter(|(_, line)| line.number == number) {
            let mut own = statements.iter().filter(|it| (it.first..=it.last).contains(&position)).peekable();
            let is_sql = match own.peek() {
                Some(_) => own.any(|it| {
                    let is_definition = begins_any(&it.text, "CREATE|ALTER") && it.text.contains('(');
                    it.is_terminated && prose::has_verb(&it.text) || is_definition || it.text.starts_with("CREATE ")
                }),
                None => script.is_some() || text.contains(';'),
            };
            let has_values = text.contains('=') || text.to_ascii_uppercase().contains("VALUES");
            let is_in_file = has_markers && follows_sql && !has_prose;
            let is_plain = text.chars().all(|letter| letter.is_alphabetic() && !letter.is_uppercase() || letter == ' ');
            let is_sentence = prose::is_capitalised(text) || is_plain || !has_values && !is_in_file;
            let is_prose = prose::quotes_statement(text) || prose::ends_as_sentence(text) && !has_values;
            if (!is_sql && is_sentence || is_prose) && !self.prose.contains(&position) {
                return Some(position);
            }
        }
        None
    }
}

impl Reading {
    fn proposal(&self, guesses: &[Error], guessed_schema: Option<String>) -> Proposal {
        let mut statements = Vec::new();
        for (source, (section, _)) in self.script.statements.iter().zip(&self.assignment.sections) {
            let mut sql = source.written();
            let mut beside =
                self.script.remarks.iter().filter(|it| it.position == source.last && it.place == Place::After);
            let is_plain = |text: &str| marker::mentioned(text).is_none() && matches!(marker::read(text), Ok(None));
            if let Some(comment) =
                beside.find(|it| it.text.starts_with("-- ") && is_plain(&it.text) && source.records.is_empty())
            {
                sql += &format!(" {}", comment.text);
            }
            statements.push(Proposed { line: source.line, section: section.clone(), sql });
        }
        // Adopting the sessions once more must not confirm tables that are still marked.
        if let Some(mark) = self.script.remarks.iter().find(|it| it.text == GUESSED)
            && let Some(next) = statements.iter_mut().find(|it| it.line > mark.line)
        {
            next.sql.insert_str(0, &format!("{GUESSED}\n"));
        }
        Proposal { guesses: guesses.iter().map(Error::text).collect(), guessed_schema, statements, log: None }
    }

    fn document(self, guessed_schema: Option<&str>) -> Result<Document> {
        let mut document = Document { has_markers: self.assignment.has_markers(), ..Document::default() };
        let first_line = self.entries.first().map_or(1, |entry| entry.line);
        for sql in guessed_schema.unwrap_or_default().lines() {
            document.setup.push(Entry::new(sql.trim_end_matches(';'), first_line, self.script.dialect)?);
        }

        // A marker without statements must not go unnoticed.
        for remark in self.script.remarks.iter().filter(|it| it.place == Place::Before) {
            if let Ok(Some(section)) = marker::read(&remark.text)
                && (self.assignment.guesses.is_empty() || matches!(section, Section::Assertion(_)))
            {
                document.open(&section, remark.line).map_err(|error| error.at(remark.line))?;
            }
        }
        for (entry, (section, line)) in self.entries.into_iter().zip(self.assignment.sections) {
            document.open(&section, line).map_err(|error| error.at(line))?.push(entry);
        }

        if document.sessions.is_empty() {
            return Err(invalid(
                "There is no session. After the tables and their rows, put a line such as `-- session Alice` before each connection's statements.",
                "没有找到会话。请在建表和插入数据之后，在每个连接的语句前加一行 `-- session 名称`。",
            ));
        }
        Ok(document)
    }
}

pub(crate) fn about_prose(lines: &[u32]) -> Option<Text> {
    if lines.is_empty() {
        return None;
    }

    let ranges = line_ranges(&Vec::from_iter(BTreeSet::from_iter(lines.iter().copied())));
    Some(say!("Skipped the prose on {ranges}.", "已跳过{ranges:#}的说明文字。"))
}

pub(crate) fn is_fence(line: &str) -> bool {
    let line = line.trim();
    FENCES.iter().any(|fence| line.starts_with(fence)) && line.split_whitespace().count() <= 2 && !line.contains(';')
}

/// Without the marks of a quotation in Markdown or an email.
pub(crate) fn unquoted(line: &str) -> &str {
    let mut line = line;
    while let Some(rest) = line.trim_start_matches(' ').strip_prefix('>') {
        line = rest.strip_prefix(' ').unwrap_or(rest);
    }
    line
}

/// Takes the marks off quoted lines, off a statement in quotation marks or backticks, and off a table in inline code.
fn without_markup(written: &[Line], guesses: &mut Vec<Error>) -> Vec<Line> {
    let has_quotation = written.iter().any(|line| line.text.starts_with('>') && is_statement(unquoted(&line.text)));
    let mut lines = written.to_vec();
    for line in &mut lines {
        let text = if has_quotation { unquoted(&line.text) } else { &line.text };
        line.text = if is_fence(text) { "```" } else { unwrapped(text).unwrap_or(text) }.to_owned();
    }

    let changed = lines.iter().zip(written).find(|(line, own)| line.text != own.text && !is_fence(&own.text));
    let changed = changed.map(|(line, _)| line.number);
    if let Some(number) = changed.into_iter().chain(inline::unwrap_definitions(&mut lines)).min() {
        guesses.push(invalid("The quotation marks are left out.", "已去掉引用符号。").at(number));
    }
    lines
}

fn unwrapped(line: &str) -> Option<&str> {
    for (open, close) in [("```", "```"), ("`", "`"), ("\"", "\""), ("“", "”"), ("「", "」")] {
        if let Some(inside) = line.trim().strip_prefix(open).and_then(|rest| rest.strip_suffix(close)) {
            let sql = inside.strip_prefix("sql ").unwrap_or(inside);
            return is_statement(sql).then_some(sql);
        }
    }
    None
}
