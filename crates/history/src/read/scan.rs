//! The records of a file that is not a table: EDN maps, JSON objects and Jepsen's text lines, on their own, inside one
//! array or in a log.

use super::edn::{Edn, Reader};
use super::lost_key::is_missing_key;
use super::names::Part;
use super::record::{Field, Record};
use super::{Item, Problem, Syntax, about, json, line_number, log};
use crate::Span;
use faultline_text::{Text, say};

type Entries<'a> = Vec<(Edn<'a>, Edn<'a>)>;

/// A pasted log may start in the middle of a message, but not of a longer one than this.
const LOG_LINE_MAX: usize = 2_000;
/// How far into a JSON object its array of operations may begin, in bytes.
const WRAPPER_BYTES_MAX: usize = 4_096;

/// A collection that encloses all operations.
#[derive(Clone, Copy)]
struct Enclosing {
    start: usize,
    close: char,
    /// Whether it is inside an object, whose other members are ignored.
    is_wrapped: bool,
}

/// An iterator over a file's items.
pub(super) struct Scanner<'a> {
    text: &'a str,
    rest: &'a str,
    enclosing: Option<Enclosing>,
    /// Whether the input is a log, in which many lines are not operations.
    in_log: bool,
    /// Whether the last operation ended in an error message, which may span several lines.
    after_error: bool,
    /// The syntax of the first record.
    pub syntax: Option<Syntax>,
}

impl<'a> Iterator for Scanner<'a> {
    type Item = Result<Item<'a>, Problem>;

    fn next(&mut self) -> Option<Self::Item> {
        while !self.rest.is_empty() || self.enclosing.is_some() {
            let found = match self.enclosing {
                Some(enclosing) => self.member(enclosing),
                None => self.line(),
            };
            if let Some(found) = found.transpose() {
                return Some(found.map_err(|why| Problem::at(self.span(self.rest), why)));
            }
        }
        None
    }
}

impl<'a> Scanner<'a> {
    pub fn of(text: &'a str) -> Scanner<'a> {
        let has_operation = |line: &str| log::message(line.trim()).is_some_and(is_operation);
        let in_log = text.lines().take(LOG_LINE_MAX).any(has_operation);
        Scanner { text, rest: text, enclosing: None, in_log, after_error: false, syntax: None }
    }

    /// The position of a part of the text.
    fn span(&self, part: &str) -> Span {
        let start = part.as_ptr().addr() - self.text.as_ptr().addr();
        Span { start: start as u32, end: (start + part.len()) as u32 }
    }

    /// Moves past whitespace and comments.
    fn skip(&mut self) -> Result<(), Text> {
        let mut reader = Reader::of(self.rest);
        reader.skip()?;
        self.rest = &self.rest[self.rest.len() - reader.rest().len()..];
        Ok(())
    }

    /// The next record inside the enclosing collection.
    fn member(&mut self, Enclosing { start, close, is_wrapped }: Enclosing) -> Result<Option<Item<'a>>, Text> {
        self.skip()?;
        if let Some(rest) = self.rest.strip_prefix(close) {
            self.enclosing = None;
            self.rest = if is_wrapped { &rest[rest.len()..] } else { rest };
            return Ok(None);
        }
        if self.rest.is_empty() {
            let since = line_number(self.text, start);
            return Err(say!(
                "the file ends before the bracket on line {since} is closed",
                "第 {since} 行的括号还没闭合，文件就结束了"
            ));
        }
        self.form().map(Some)
    }

    /// The next item outside brackets, if this line has one.
    fn line(&mut self) -> Result<Option<Item<'a>>, Text> {
        let start = self.rest.trim_start_matches(|letter: char| letter.is_whitespace() || letter == ',');
        if !self.in_log && starts_map(start) {
            self.rest = start;
            self.after_error = false;
            return if self.syntax.is_none() && self.enter_wrapper() { Ok(None) } else { self.form().map(Some) };
        }
        if !self.in_log && (start.starts_with("#_") || self.opens_collection(start)) {
            self.rest = start;
            if let Some((close, rest)) =
                start.strip_prefix('[').map(|it| (']', it)).or(start.strip_prefix('(').map(|it| (')', it)))
            {
                self.enclosing = Some(Enclosing { start: self.span(start).start as usize, close, is_wrapped: false });
                self.rest = rest;
            }
            return self.skip().map(|()| None);
        }
        let (line, rest) = self.rest.split_at(self.rest.find('\n').map_or(self.rest.len(), |end| end + 1));
        let item = self.plain_line(line)?;
        self.rest = rest;
        Ok(item)
    }

    /// Whether a bracket is followed by maps, unlike the one in a shell prompt or a Markdown link.
    fn opens_collection(&self, text: &str) -> bool {
        let Some(inside) = text.strip_prefix(['[', '(']) else { return false };
        let mut reader = Reader::of(inside);
        !self.after_error && reader.skip().is_ok() && starts_map(reader.rest())
    }

    /// Moves into the array of `{"history": [{…`, if that is what follows.
    fn enter_wrapper(&mut self) -> bool {
        let head = &self.rest.as_bytes()[..self.rest.len().min(WRAPPER_BYTES_MAX)];
        let array = ["\"history\"", "\"operations\"", "\"ops\"", "\"events\"", "\"records\"", "\"entries\""]
            .iter()
            .find_map(|name| {
                let end = head.windows(name.len()).position(|window| window == name.as_bytes())? + name.len();
                Some(self.rest[end..].trim_start().strip_prefix(':')?.trim_start())
                    .filter(|it| self.opens_collection(it))
            });
        let Some(array) = array else { return false };
        self.enclosing = Some(Enclosing { start: self.span(array).start as usize, close: ']', is_wrapped: true });
        self.rest = &array[1..];
        true
    }

    fn plain_line(&mut self, line: &'a str) -> Result<Option<Item<'a>>, Text> {
        let words = line.trim_matches(|letter: char| letter.is_whitespace() || letter == ',');
        if let Some(message) = log::message(words) {
            self.in_log = true;
            return if is_operation(message) { self.words(message).map(Some) } else { Ok(self.logged_map(message)) };
        }
        if self.in_log && !is_operation(words) {
            // A continuation line of a log message: the test map or a stack trace.
            return Ok(self.logged_map(line));
        }
        let (process, rest) = word(words);
        let (kind, rest) = word(rest);
        let is_plain = is_number(process) && is_type(kind) && !rest.is_empty();
        if is_operation(words) || is_plain || kind.strip_prefix(':').is_some_and(is_type) {
            return self.words(words).map(Some);
        }
        let is_comment = words.starts_with([';', '#']) || words.starts_with("//");
        Ok((!words.is_empty() && !is_comment && !self.after_error).then(|| Item::Other(self.span(words))))
    }

    /// Parses the next EDN or JSON form as a record.
    fn form(&mut self) -> Result<Item<'a>, Text> {
        let (span, entries, syntax) = self.entries(self.rest)?;
        self.rest = &self.text[span.end as usize..];
        let is_on_lines = syntax == Syntax::Json && self.enclosing.is_none();
        self.syntax.get_or_insert(if is_on_lines { Syntax::JsonLines } else { syntax });
        Ok(Item::Entries(span, entries, syntax))
    }

    /// The map at the start of a part of the text.
    fn entries(&self, text: &'a str) -> Result<(Span, Entries<'a>, Syntax), Text> {
        let ((form, length), syntax) = if json::starts_object(text) {
            (json::value(text)?, Syntax::Json)
        } else {
            let mut reader = Reader::of(text);
            ((reader.next()?.unwrap_or_default(), text.len() - reader.rest().len()), Syntax::Edn)
        };
        // Unwrap `#jepsen.history.Op{…}`.
        match if let Edn::Tagged(_, map) = form { *map } else { form } {
            Edn::Map(entries) => Ok((self.span(&text[..length]), entries, syntax)),
            other => Err(not_an_operation(&other.shown(), self.syntax.unwrap_or(syntax))),
        }
    }

    /// Parses a log line as a record, if it is one.
    fn logged_map(&mut self, text: &'a str) -> Option<Item<'a>> {
        let (span, entries, syntax) = self.entries(Some(text).filter(|text| starts_map(text))?).ok()?;
        let has = |field| {
            entries.iter().any(|(name, _)| name.name().and_then(|it| Field::named(it, Part::Whole)) == Some(field))
        };
        let is_operation = has(Field::Process) && has(Field::Function) && (has(Field::Type) || has(Field::Start));
        is_operation.then(|| {
            self.syntax.get_or_insert(Syntax::Log);
            Item::Entries(span, entries, syntax)
        })
    }

    /// Parses a plain-text line: process, type, function, value and an optional error.
    fn words(&mut self, line: &'a str) -> Result<Item<'a>, Text> {
        let (process, rest) = word(line);
        let (kind, rest) = word(rest);
        let (function, rest) = word(rest);
        let is_nemesis = process.starts_with(':') || process == "nemesis";
        if !is_nemesis && !is_number(process) {
            return Err(about(process, Text::new("is not a process number", "不是进程号，进程号应为数字")));
        }
        if function.is_empty() && !is_nemesis {
            return Err(Text::new("the function is missing, for example :read", "缺少操作名，例如 :read"));
        }
        let mut record = Record::new(self.span(line));
        record.is_jepsen = true;
        for (field, word) in [(Field::Process, process), (Field::Type, kind), (Field::Function, function)] {
            record.set(field, Edn::Word(word.into()));
        }
        // The nemesis's values are free text.
        let mut reader = Reader::of(rest);
        if !is_nemesis {
            record.set(Field::Value, reader.next()?.unwrap_or_default());
        }
        self.after_error = is_nemesis || !reader.rest().trim().is_empty();
        record.misses_key = !is_nemesis && reader.next().ok().flatten().is_some_and(|error| is_missing_key(&error));
        self.syntax.get_or_insert(if self.in_log { Syntax::Log } else { Syntax::Text });
        Ok(Item::Record(record))
    }
}

pub fn not_an_operation(text: &str, syntax: Syntax) -> Text {
    let expectation = syntax.expectation();
    about(text, say!("is not an operation{expectation}", "不是有效的操作{expectation:#}"))
}

/// Whether a text starts with a map, possibly with a tag.
fn starts_map(text: &str) -> bool {
    let is_in_tag = |letter: char| letter.is_alphanumeric() || ".-/".contains(letter);
    text.strip_prefix('#').map_or(text, |tag| tag.trim_start_matches(is_in_tag)).starts_with('{')
        && !text.starts_with("#{")
}

/// Splits off the first word.
pub fn word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    text.split_at(text.bytes().position(|byte| byte.is_ascii_whitespace()).unwrap_or(text.len()))
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_type(word: &str) -> bool {
    matches!(word, "invoke" | "ok" | "fail" | "info")
}

/// Whether a plain-text line starts like an operation: `0 :invoke`, `:nemesis :info`.
pub fn is_operation(text: &str) -> bool {
    let (process, rest) = word(text);
    word(rest).0.strip_prefix(':').is_some_and(|kind| is_number(process) || is_type(kind) && process.starts_with(':'))
}
