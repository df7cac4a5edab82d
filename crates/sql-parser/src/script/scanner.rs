//! The state machine that follows quotes, comments and delimiters through the lines of a text.

use std::mem::take;

use faultline_database::Engine;
use faultline_text::say;

use super::{Kind, Line, Place, Record, Remark, Source, begins, begins_any, is_in_word};
use super::{boundary, marker, prose, transcript};
use crate::refusal::{At, Result, Unsupported, excerpt};
use crate::typography::ascii;

/// Client commands that do not affect the statements.
const DISPLAY_COMMANDS: &str =
    "\\restrict|\\unrestrict|\\timing|\\echo|\\pset|\\x|\\q|\\set ON_ERROR_STOP|\\set VERBOSITY";

enum Mode {
    Code,
    Quoted { quote: char, is_curly: bool, has_escapes: bool },
    DollarQuoted { tag: String },
    Comment { depth: u32 },
    CopyData,
}

/// Output that is recognised only in its context.
#[derive(PartialEq)]
enum Expected {
    Nothing,
    CommandTag,
    Fields,
}

pub(super) struct Scanner {
    pub statements: Vec<Source>,
    pub remarks: Vec<Remark>,
    dialect: Engine,
    delimiter: String,
    line: u32,
    position: usize,
    mode: Mode,
    mode_start: u32,
    expected: Expected,
    /// MySQL executes the content of `/*!50100 … */`.
    is_in_versioned_comment: bool,
    pending: Source,
    open_parentheses: u32,
}

impl Scanner {
    pub fn new(dialect: Engine) -> Scanner {
        Scanner {
            statements: Vec::new(),
            remarks: Vec::new(),
            dialect,
            delimiter: ";".to_owned(),
            line: 1,
            position: 0,
            mode: Mode::Code,
            mode_start: 1,
            expected: Expected::Nothing,
            is_in_versioned_comment: false,
            pending: Source::default(),
            open_parentheses: 0,
        }
    }

    /// `lines` has the text of each of `numbered`, and `prose` the positions of those that only look like SQL.
    pub fn scan(&mut self, numbered: &[Line], mut lines: &[&str], prose: &[usize]) -> Result<()> {
        let mut numbered = numbered.iter().enumerate();
        while let Some(line) = lines.first() {
            let is_idle = matches!(self.mode, Mode::Code) && self.pending.text.is_empty();
            let table = if is_idle { transcript::psql_table(lines) } else { None };
            let (current, rest) = lines.split_at(table.unwrap_or(1));
            for (index, (row, (position, Line { number, session, .. }))) in
                current.iter().zip(&mut numbered).enumerate()
            {
                self.line = *number;
                self.position = position;
                if let Some(name) = session
                    && matches!(self.mode, Mode::Code)
                {
                    self.finish_statement();
                    self.remark(Kind::Session, name);
                }
                match table {
                    None if prose.contains(&position) => self.skip_prose(line),
                    None => self.scan_line(line)?,
                    // The rule under the header.
                    Some(_) if index == 1 => {}
                    Some(_) => self.record(transcript::cells(row, "")),
                }
            }
            lines = rest;
        }

        self.finish_statement();
        let closer = match &self.mode {
            Mode::Code => return Ok(()),
            Mode::Quoted { quote, .. } => &quote.to_string(),
            Mode::DollarQuoted { tag } => tag,
            Mode::Comment { .. } => "*/",
            Mode::CopyData => "\\.",
        };
        Err(say!(
            "The text that begins here is never closed. Add {closer} at its end.",
            "从这里开始的内容没有结束，请在末尾补上 {closer}。"
        )
        .at(self.mode_start))
    }

    fn scan_line(&mut self, line: &str) -> Result<()> {
        let mut rest = match self.mode {
            Mode::CopyData => return self.copy_data(line),
            Mode::Code => self.sql_of(line),
            _ => line,
        };
        while let Some(letter) = rest.chars().next() {
            let is_idle = matches!(self.mode, Mode::Code) && self.pending.text.is_empty();
            let length = if is_idle && let Some(length) = self.remark_before_sql(rest) {
                length
            } else {
                self.step(letter, rest)?
            };
            rest = &rest[length..];
        }
        self.push('\n');
        Ok(())
    }

    /// Handles prompts and output, ends a statement that has no semicolon, and returns the part of the line that is SQL.
    fn sql_of<'a>(&mut self, mut line: &'a str) -> &'a str {
        if let Some(prompt) = transcript::prompt(line) {
            if !prompt.is_continuation {
                self.finish_statement();
                self.remark(Kind::Comment, &line[..prompt.length]);
            }
            self.expected = if prompt.client == Engine::Postgres { Expected::CommandTag } else { Expected::Nothing };
            line = &line[self.skip(&line[..prompt.length])..];
        } else if let Some(start) = transcript::shown_definition(line) {
            self.finish_statement();
            self.expected = Expected::Nothing;
            line = &line[self.skip(&line[..start])..];
        } else if self.open_parentheses == 0 && self.output(line) {
            return "";
        }
        if self.open_parentheses > 0 {
            return line;
        }

        if self.delimiter == ";" && boundary::precedes(&self.pending.outline, line)
            || !matches!(marker::read(line), Ok(None))
        {
            self.finish_statement();
        }
        if self.pending.text.is_empty() && begins(line.trim_start(), "DELIMITER") {
            line.split_whitespace().nth(1).unwrap_or(";").clone_into(&mut self.delimiter);
            return "";
        }
        line
    }

    /// Between statements, takes what is neither a statement nor a comment, and returns its length.
    fn remark_before_sql(&mut self, rest: &str) -> Option<usize> {
        let first = ascii(rest.chars().next()?);
        let is_comment = begins_any(rest, "--|－－|//|#|/*") || self.is_in_versioned_comment;
        if " ;\\".contains(first)
            || is_comment
            || rest.starts_with(&self.delimiter)
            || prose::is_statement(rest) && transcript::prompt(rest).is_none()
        {
            return None;
        }

        let start = prose::after_marker(rest).filter(|_| !prose::has_misspelt_verb(rest));
        if start.is_none() && prose::is_unknown_statement(rest) {
            return None;
        }
        let length = start.unwrap_or(rest.len());
        let kind = if transcript::prompt(rest).is_some() { Kind::Comment } else { Kind::Prose };
        self.remark(kind, &rest[..length]);
        Some(length)
    }

    fn skip_prose(&mut self, line: &str) {
        self.finish_statement();
        self.remark(Kind::Prose, line);
    }

    fn remark(&mut self, kind: Kind, text: &str) {
        let latest = if self.pending.text.is_empty() { self.statements.last() } else { Some(&self.pending) };
        let is_after = latest.is_some_and(|it| it.last == self.position);
        let place = if is_after { Place::After } else { Place::Before };
        self.remarks.push(Remark {
            kind,
            place,
            line: self.line,
            position: self.position,
            text: text.trim().to_owned(),
        });
    }

    /// Consumes a line if a client printed it.
    fn output(&mut self, line: &str) -> bool {
        let line = line.trim();
        if transcript::is_message(line) {
            self.finish_statement();
            self.expected = if line.starts_with('*') { Expected::Fields } else { Expected::Nothing };
            return true;
        }
        if !self.pending.text.is_empty() {
            return false;
        }
        if let Some(row) = line.strip_prefix('|').and_then(|row| row.strip_suffix('|')) {
            self.record(transcript::cells(row, "NULL"));
            return true;
        }
        if begins(line, "Table:") {
            return true;
        }
        if self.expected == Expected::Fields && transcript::is_field(line) {
            self.record(Vec::new());
            return true;
        }

        let is_tag = self.expected == Expected::CommandTag && transcript::is_command_tag(line);
        if !line.is_empty() {
            self.expected = Expected::Nothing;
        }
        is_tag
    }

    fn copy_data(&mut self, line: &str) -> Result<()> {
        if line.trim() == "\\." {
            self.mode = Mode::Code;
        } else {
            let fields = transcript::copied_fields(line).ok_or_else(|| Unsupported::Copy.at(self.line))?;
            self.record(fields);
        }
        Ok(())
    }

    fn record(&mut self, fields: Vec<Option<String>>) {
        if let Some(source) = self.statements.last_mut() {
            source.records.push(Record { line: self.line, fields });
        }
    }

    /// Consumes at least `letter`, with which `rest` begins, and returns the number of bytes.
    fn step(&mut self, letter: char, rest: &str) -> Result<usize> {
        let first = &rest[..letter.len_utf8()];
        let pair = &rest[..rest.chars().take(2).map(char::len_utf8).sum()];
        Ok(match self.mode {
            Mode::Code | Mode::CopyData => match self.comment(rest) {
                Some(length) => self.skip(&rest[..length]),
                None => self.code(letter, rest)?,
            },
            Mode::Quoted { has_escapes: true, .. } if letter == '\\' => self.keep(pair),
            Mode::Quoted { quote, .. } if pair.chars().eq([quote, quote]) => self.keep(pair),
            Mode::Quoted { quote, is_curly, .. } if letter == quote || is_curly && ascii(letter) == quote => {
                self.mode = Mode::Code;
                self.push(quote);
                first.len()
            }
            Mode::DollarQuoted { ref tag } if rest.starts_with(tag) => {
                let length = tag.len();
                self.mode = Mode::Code;
                self.keep(&rest[..length])
            }
            Mode::Quoted { .. } | Mode::DollarQuoted { .. } => self.keep(first),
            Mode::Comment { depth } if pair == "*/" => {
                self.mode = if depth == 1 { Mode::Code } else { Mode::Comment { depth: depth - 1 } };
                self.skip(pair)
            }
            // PostgreSQL's comments nest, and MySQL's do not.
            Mode::Comment { depth } if pair == "/*" && self.dialect == Engine::Postgres => {
                self.mode = Mode::Comment { depth: depth + 1 };
                self.skip(pair)
            }
            Mode::Comment { .. } => self.skip(first),
        })
    }

    /// The number of bytes to skip, if `rest` begins with a comment.
    fn comment(&mut self, rest: &str) -> Option<usize> {
        // An optimizer hint looks like a comment, but is part of its statement.
        if rest.starts_with("/*+") {
            return None;
        }
        if let Some(content) = rest.strip_prefix("/*!") {
            self.is_in_versioned_comment = true;
            return Some(rest.len() - content.trim_start_matches(|letter: char| letter.is_ascii_digit()).len());
        }
        if rest.starts_with("*/") && take(&mut self.is_in_versioned_comment) {
            return Some(2);
        }

        let comment = if rest.starts_with("/*") {
            self.enter(Mode::Comment { depth: 1 });
            rest.split_inclusive("*/").next().unwrap_or(rest)
        } else if self.is_line_comment(rest) {
            rest
        } else {
            return None;
        };
        if self.open_parentheses == 0 {
            self.remark(Kind::Comment, comment);
        }
        Some(if rest.starts_with("/*") { 2 } else { rest.len() })
    }

    fn is_line_comment(&self, rest: &str) -> bool {
        let is_between_statements = self.pending.text.is_empty();
        if let Some(text) = rest.strip_prefix("--") {
            // MySQL reads `n--1` as a subtraction.
            let is_attached = !self.pending.text.ends_with([' ', '\n', ',']);
            let precedes_operand = text.starts_with(|c: char| {
                c.is_ascii_digit() || "(@".contains(c) || is_attached && c.is_ascii_alphabetic()
            });
            return is_between_statements || self.dialect == Engine::Postgres || !precedes_operand;
        }
        if let Some(text) = rest.strip_prefix('#') {
            // In PostgreSQL `#` is an operator. `#{id}` is a placeholder of MyBatis, which must be refused, not
            // skipped.
            return is_between_statements || self.dialect == Engine::InnoDb && !text.starts_with('{');
        }
        // Blog posts annotate statements with `//`.
        rest.starts_with("－－") || rest.starts_with("//") && self.delimiter == ";"
    }

    fn code(&mut self, typed: char, rest: &str) -> Result<usize> {
        let letter = ascii(typed);
        let follows_word = self.pending.text.ends_with(is_in_word);
        if rest.starts_with(&self.delimiter) || letter == ';' && self.delimiter == ";" {
            self.pending.is_terminated = true;
            self.pending.last = self.position;
            self.finish_statement();
            return Ok(self.skip(&rest[..self.delimiter.len().max(typed.len_utf8())]));
        }
        if begins_placeholder(rest) {
            return Err(Unsupported::Placeholder.at(self.line));
        }
        if !follows_word && let Some(tag) = dollar_tag(rest) {
            self.enter(Mode::DollarQuoted { tag: tag.to_owned() });
            return Ok(self.keep(tag));
        }

        match letter {
            '\\' => return self.client_command(rest),
            // In `id<@x`, the tokenizer would find the operator `<@`.
            '@' if self.pending.text.ends_with('<') => self.push(' '),
            '(' => self.open_parentheses += 1,
            ')' => self.open_parentheses = self.open_parentheses.saturating_sub(1),
            _ => {}
        }
        if matches!(letter, '\'' | '"' | '`') {
            // In PostgreSQL, a backslash escapes only in `E'…'`.
            let has_prefix = self.pending.outline.strip_suffix('E').is_some_and(|before| !before.ends_with(is_in_word));
            let has_escapes = letter != '`' && (self.dialect == Engine::InnoDb || has_prefix);
            self.enter(Mode::Quoted { quote: letter, is_curly: letter != typed, has_escapes });
        }
        self.push(letter);
        Ok(typed.len_utf8())
    }

    fn client_command(&mut self, rest: &str) -> Result<usize> {
        let length = if begins(rest, "\\gset") && !self.pending.text.is_empty() {
            let argument = rest["\\gset".len()..].trim_start();
            let tail = argument.trim_start_matches(is_in_word);
            self.pending.gset = Some(argument[..argument.len() - tail.len()].to_owned());
            rest.len() - tail.len()
        } else if begins(rest, "\\g") {
            2
        } else if begins_any(rest, DISPLAY_COMMANDS) || begins_any(rest, "\\c|\\connect") && self.is_in_setup() {
            rest.len()
        } else {
            let command = excerpt(rest);
            return Err(say!(
                "The client command `{command}` is not supported. Write SQL instead; `SELECT 1 AS x \\gset` sets a variable.",
                "不支持客户端命令 `{command}`。请改用 SQL；变量可以用 `SELECT 1 AS x \\gset` 设置。"
            ).at(self.line));
        };
        self.pending.is_terminated = true;
        self.finish_statement();
        Ok(self.skip(&rest[..length]))
    }

    fn is_in_setup(&self) -> bool {
        !self
            .remarks
            .iter()
            .any(|it| matches!(marker::read(&it.text), Ok(Some(_))) || marker::label(&it.text).is_some())
    }

    fn enter(&mut self, mode: Mode) {
        self.mode = mode;
        self.mode_start = self.line;
    }

    fn keep(&mut self, text: &str) -> usize {
        for letter in text.chars() {
            self.push(letter);
        }
        text.len()
    }

    fn skip(&mut self, text: &str) -> usize {
        self.push(' ');
        text.len()
    }

    fn push(&mut self, letter: char) {
        if self.pending.text.is_empty() {
            if letter.is_whitespace() {
                return;
            }
            self.pending.line = self.line;
            self.pending.first = self.position;
        }
        if !letter.is_whitespace() {
            self.pending.last = self.position;
        }
        self.pending.text.push(letter);

        let outlined = if letter.is_whitespace() { ' ' } else { letter.to_ascii_uppercase() };
        if matches!(self.mode, Mode::Code) && !(outlined == ' ' && self.pending.outline.ends_with(' ')) {
            self.pending.outline.push(outlined);
        }
    }

    fn finish_statement(&mut self) {
        let mut source = take(&mut self.pending);
        self.open_parentheses = 0;
        if begins(&source.outline, "CREATE TABLE") {
            // The right border of the box around `SHOW CREATE TABLE`.
            source.text.truncate(source.text.trim_end().trim_end_matches('|').len());
        }
        if begins(&source.outline, "COPY") && source.outline.contains("FROM STDIN") {
            self.enter(Mode::CopyData);
        }
        if !source.text.is_empty() {
            self.statements.push(source);
        }
    }
}

/// `#{id}`, `${id}` or `%(id)s`.
fn begins_placeholder(text: &str) -> bool {
    text.starts_with("#{") || text.starts_with("${") || (text.starts_with("%(") && text.contains(")s"))
}

/// The `$tag$` with which a text begins.
fn dollar_tag(text: &str) -> Option<&str> {
    let rest = text.strip_prefix('$')?.trim_start_matches(is_in_word).strip_prefix('$')?;
    Some(&text[..text.len() - rest.len()])
}
