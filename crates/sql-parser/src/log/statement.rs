//! A statement as a log prints it, and whether that is all of it.

use faultline_sql::log::{Damage, LoggedStatement};

/// A longer statement is cut here. The servers cut theirs sooner by default.
const BYTES_MAX: usize = 16_384;
/// A server may cut before a character of four bytes, and an editor may trim spaces.
const SHORTFALL_MAX: usize = 3;

#[derive(Default)]
pub(super) struct PrintedStatement {
    /// The number of its first line that is not empty.
    line: Option<u32>,
    pub sql: String,
    /// What the server has printed, with a byte for each line break.
    pub bytes: usize,
    lines: usize,
    /// The same counts for the empty lines at its end, which are the log's unless it goes on.
    trailing: (usize, usize),
}

/// The white space with which a line begins.
pub(super) fn indentation(line: &str) -> &str {
    &line[..line.len() - line.trim_start().len()]
}

impl PrintedStatement {
    /// `text` is without the log's own indentation.
    pub fn add(&mut self, number: u32, text: &str) {
        let is_first = self.lines + self.trailing.1 == 0;
        self.trailing = (self.trailing.0 + text.len() + usize::from(!is_first), self.trailing.1 + 1);
        if text.trim().is_empty() {
            return;
        }
        let (bytes, lines) = std::mem::take(&mut self.trailing);
        self.bytes += bytes;
        self.lines += lines;
        if self.sql.len() > BYTES_MAX {
            return;
        }

        if self.line.is_some() {
            self.sql.push('\n');
        }
        self.line.get_or_insert(number);
        // The statement is shown on one line, where such a comment would swallow the rest.
        let comment = text.trim().strip_prefix("-- ").map(|remark| format!("/* {} */", remark.replace("*/", "* /")));
        for letter in comment.as_deref().unwrap_or(text.trim()).chars() {
            if self.sql.len() <= BYTES_MAX {
                self.sql.push(letter);
            }
        }
    }

    /// Whether it fills a buffer of this size. No server marks a cut.
    pub fn fills(&self, limit: usize) -> bool {
        // Its line breaks may have been CRLF, and syslog adds one to a long line.
        let lengths = [self.bytes, self.bytes + self.lines.saturating_sub(1)];
        lengths.iter().any(|length| (limit.saturating_sub(SHORTFALL_MAX)..=limit + 1).contains(length))
    }

    pub fn finish(self, fills_buffer: bool) -> Option<LoggedStatement> {
        let line = self.line?;
        let is_cut = self.sql.len() > BYTES_MAX || (fills_buffer && !self.sql.ends_with(';'));
        let mut sql = self.sql.trim_end_matches(';').to_owned();
        let damage = if sql.contains(char::REPLACEMENT_CHARACTER) {
            Some(Damage::Binary)
        } else {
            is_cut.then_some(Damage::Cut)
        };
        if is_cut {
            sql.push('…');
        }
        // A binary value can have a terminal's control codes.
        let sql = sql.replace(|it: char| it.is_control() && !it.is_whitespace() && damage.is_some(), "\u{FFFD}");
        Some(LoggedStatement { line, sql, damage })
    }
}
