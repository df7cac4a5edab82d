//! Extraction of operation events from Jepsen, Knossos and Maelstrom files, skipping all other output.

use super::edn::{Edn, Reader};
use super::{BadLine, about};
use faultline_text::Text;
use faultline_text::say;

const EXAMPLE: &str = "{:process 0, :type :invoke, :f :read, :value nil}";

/// An operation's invocation or completion.
pub struct Event {
    /// Its first line, counted from 1.
    pub number: usize,
    /// Its source text, with whitespace collapsed.
    pub text: String,
    pub process: u64,
    pub kind: Kind,
    /// Without its colon.
    pub function: String,
    pub key: Option<Edn>,
    pub value: Edn,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Invoke,
    Ok,
    Fail,
    Info,
}

impl Kind {
    fn of(word: &str) -> Option<Kind> {
        Some(match word {
            ":invoke" => Kind::Invoke,
            ":ok" => Kind::Ok,
            ":fail" => Kind::Fail,
            ":info" => Kind::Info,
            _ => return None,
        })
    }
}

/// An iterator over a file's events.
pub struct Events<'a> {
    rest: &'a str,
    /// The line at which the rest begins.
    number: usize,
    /// The opening line and closing delimiter of a collection that encloses all operations.
    enclosing: Option<(usize, char)>,
    /// Whether the input is a log, in which many lines are not operations.
    in_log: bool,
    /// Whether the last operation ended in an error message, which may span several lines.
    after_error: bool,
}

impl Iterator for Events<'_> {
    type Item = Result<Event, BadLine>;

    fn next(&mut self) -> Option<Result<Event, BadLine>> {
        loop {
            if self.rest.is_empty() && self.enclosing.is_none() {
                return None;
            }
            let found = if self.enclosing.is_some() { self.member() } else { self.line() };
            match found {
                Ok(None) => {}
                Ok(Some(event)) => return Some(Ok(event)),
                Err(why) => {
                    let number = self.number;
                    // The rest of the input cannot be parsed reliably.
                    (self.rest, self.enclosing) = ("", None);
                    return Some(Err(BadLine { number, why }));
                }
            }
        }
    }
}

impl<'a> Events<'a> {
    pub fn of(text: &'a str) -> Events<'a> {
        // A pasted log may start in the middle of a message.
        let has_operation = |line: &str| message(line.trim()).is_some_and(is_operation);
        Events { rest: text, number: 1, enclosing: None, in_log: text.lines().any(has_operation), after_error: false }
    }

    /// Advances to `rest`, counting lines.
    fn advance(&mut self, rest: &'a str) {
        let passed = &self.rest[..self.rest.len() - rest.len()];
        self.number += passed.bytes().filter(|byte| *byte == b'\n').count();
        self.rest = rest;
    }

    /// The next event inside the enclosing collection.
    fn member(&mut self) -> Result<Option<Event>, Text> {
        let (since, close) = self.enclosing.expect("there is a bracket around");
        let mut reader = Reader::of(self.rest);
        reader.skip()?;
        self.advance(reader.rest());
        if let Some(rest) = self.rest.strip_prefix(close) {
            self.enclosing = None;
            self.advance(rest);
            return Ok(None);
        }
        if self.rest.is_empty() {
            return Err(say!(
                "the file ends before the bracket on line {since} is closed",
                "第 {since} 行的括号还没闭合，文件就结束了"
            ));
        }
        self.form()
    }

    /// The next event outside brackets, if this line has one.
    fn line(&mut self) -> Result<Option<Event>, Text> {
        let (line, rest) = self.rest.split_once('\n').unwrap_or((self.rest, ""));
        let words = line.trim_matches(|c: char| c.is_whitespace() || c == ',');
        if let Some(message) = message(words) {
            self.in_log = true;
            let event = if is_operation(message) { self.words(message)? } else { logged_map(message, self.number) };
            self.advance(rest);
            return Ok(event);
        }
        if self.in_log && !is_operation(words) {
            // A continuation line of a log message: the test map or a stack trace.
            let event = logged_map(line, self.number);
            self.advance(rest);
            return Ok(event);
        }
        let is_comment = words.starts_with(';')
            || words.strip_prefix('#').is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', '#', '!', '\t']));
        let goes_on = self.after_error && !words.starts_with('{') && Kind::of(word(word(words).1).0).is_none();
        if words.is_empty() || is_comment || (goes_on && !is_operation(words)) {
            self.advance(rest);
            return Ok(None);
        }
        self.after_error = false;
        if !words.starts_with(['{', '[', '(', '#']) {
            let event = self.words(words)?;
            self.advance(rest);
            return Ok(event);
        }
        let mut reader = Reader::of(self.rest);
        reader.skip()?;
        self.advance(reader.rest());
        for (open, close) in [('[', ']'), ('(', ')')] {
            if let Some(rest) = self.rest.strip_prefix(open) {
                self.enclosing = Some((self.number, close));
                self.advance(rest);
                return Ok(None);
            }
        }
        // The skipped input may be followed by a plain-text line.
        if self.rest.starts_with(['{', '#']) { self.form() } else { Ok(None) }
    }

    /// Parses the next EDN form as an event.
    fn form(&mut self) -> Result<Option<Event>, Text> {
        let inside = self.rest.strip_prefix('{').map(str::trim_start);
        if inside.is_some_and(|inside| inside.starts_with('"')) {
            return Err(Text::new(
                "this is JSON, but a history must be EDN: use Jepsen's history.edn",
                "这是 JSON，历史记录要用 EDN 格式：请改用 Jepsen 生成的 history.edn",
            ));
        }
        let mut reader = Reader::of(self.rest);
        let form = reader.next()?.unwrap_or(Edn::Nil);
        let text = &self.rest[..self.rest.len() - reader.rest().len()];
        let event = map_event(form, text, self.number)?;
        self.advance(reader.rest());
        Ok(event)
    }

    /// Parses a plain-text line: process, type, function, value and an optional error.
    fn words(&mut self, line: &str) -> Result<Option<Event>, Text> {
        let (process, rest) = word(line);
        let (kind, rest) = word(rest);
        let (function, rest) = word(rest);
        if process.starts_with(':') {
            self.after_error = true;
            return Ok(None);
        }
        if kind.is_empty() {
            return Err(Text::new(
                "the type is missing: :invoke, :ok, :fail or :info",
                "缺少类型：:invoke、:ok、:fail 或 :info",
            ));
        }
        if function.is_empty() {
            return Err(Text::new("the function is missing, for example :read", "缺少操作名，例如 :read"));
        }
        let mut reader = Reader::of(rest);
        let event = event(process, kind, function, None, Edn::Nil, line, self.number)?;
        let value = reader.next()?.unwrap_or(Edn::Nil);
        self.after_error = !reader.rest().trim().is_empty();
        Ok(Some(Event { value, ..event }))
    }
}

/// Splits off the first word.
fn word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    text.split_at(text.find(char::is_whitespace).unwrap_or(text.len()))
}

/// Whether a plain-text line starts like an operation: `0 :invoke`, `:nemesis :info`.
fn is_operation(text: &str) -> bool {
    let (process, rest) = word(text);
    let (kind, _) = word(rest);
    let is_client = !process.is_empty() && process.bytes().all(|byte| byte.is_ascii_digit());
    Kind::of(kind).is_some() && (is_client || process.starts_with(':')) || is_client && kind.starts_with(':')
}

/// Parses a log line as an operation map, if it is one.
fn logged_map(text: &str, number: usize) -> Option<Event> {
    if !text.starts_with('{') && !text.starts_with("#jepsen.history.Op{") {
        return None;
    }
    let form = Reader::of(text).next().ok()??;
    map_event(form, text, number).ok()?
}

/// Converts an operation map to an event; none for the nemesis.
fn map_event(form: Edn, text: &str, number: usize) -> Result<Option<Event>, Text> {
    // Unwrap `#jepsen.history.Op{…}`.
    let map = match form {
        Edn::Tagged(_, map) => *map,
        other => other,
    };
    if !matches!(map, Edn::Map(_)) {
        return Err(about(
            &short(&map.shown()),
            say!("is not an operation: expected {EXAMPLE}", "不是有效的操作，格式应为 {EXAMPLE}"),
        ));
    }
    let part = |name: &str| {
        map.get(name)
            .map(Edn::shown)
            .ok_or_else(|| say!("{name} is missing: expected {EXAMPLE}", "缺少 {name}，格式应为 {EXAMPLE}"))
    };
    let process = part(":process")?;
    if process.starts_with(':') {
        return Ok(None);
    }
    let (key, value) = (map.get(":key").cloned(), map.get(":value").cloned().unwrap_or(Edn::Nil));
    event(&process, &part(":type")?, &part(":f")?, key, value, text, number).map(Some)
}

fn event(
    process: &str,
    kind: &str,
    function: &str,
    key: Option<Edn>,
    value: Edn,
    text: &str,
    number: usize,
) -> Result<Event, Text> {
    let kind = Kind::of(kind).ok_or_else(|| {
        about(&short(kind), Text::new("is not one of :invoke, :ok, :fail, :info", "应为 :invoke、:ok、:fail 或 :info"))
    })?;
    let process = process
        .parse()
        .map_err(|_| about(&short(process), Text::new("is not a process number", "不是进程号，进程号应为数字")))?;
    let function = function.trim_start_matches(':').to_owned();
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    Ok(Event { number, text, process, kind, function, key, value })
}

/// The message of a log line; none for other lines. Jepsen's formats are `INFO  jepsen.util - …`,
/// `INFO [date] thread - jepsen.util …` and `date INFO [thread] jepsen.util: …`.
fn message(line: &str) -> Option<&str> {
    const LEVELS: [&str; 6] = ["INFO", "WARN", "ERROR", "DEBUG", "TRACE", "FATAL"];
    /// At most a date, a time and a container name precede the level.
    const WORDS_BEFORE_MAX: usize = 5;
    let is_date = line.strip_prefix('[').is_some_and(|rest| rest.starts_with(char::is_alphanumeric));
    if (line.starts_with(['{', '[', '(', '#', ';', '"']) && !is_date) || is_operation(line) {
        return None;
    }
    let mut rest = line;
    for _ in 0..WORDS_BEFORE_MAX {
        let (first, behind) = word(rest);
        rest = behind.trim_start();
        if !LEVELS.contains(&first) {
            continue;
        }
        let bracketed = rest.strip_prefix('[').and_then(|rest| rest.split_once(']'));
        if let Some((_, behind)) = bracketed {
            rest = behind.trim_start();
        }
        let (logger, behind) = word(rest);
        if logger.ends_with(':') {
            return Some(without_time(behind.trim_start()));
        }
        let Some((_, behind)) = rest.split_once("- ") else { return Some(rest) };
        // With a bracketed date, the thread precedes the dash and the logger follows it.
        let message = if bracketed.is_some() { word(behind).1.trim_start().trim_start_matches(": ") } else { behind };
        return Some(message.trim_start());
    }
    None
}

/// Strips the test's relative timestamp: `[ 2327886777 ] 3 :invoke`.
fn without_time(message: &str) -> &str {
    let apart = message.strip_prefix('[').and_then(|rest| rest.split_once(']'));
    match apart.filter(|(time, _)| time.trim().parse::<u64>().is_ok()) {
        Some((_, behind)) => behind.trim_start(),
        None => message,
    }
}

fn short(text: &str) -> String {
    text.chars().take(60).collect()
}
