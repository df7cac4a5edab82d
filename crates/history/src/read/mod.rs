//! Reading a history, in stages:
//!
//! 1. `scan` or `table` splits the text into maps, lines or rows, and `survey` gives their fields standard names: a *record*.
//! 2. `event` decides whether a record is an invocation, a completion or a whole operation, and `outcome` how that ended.
//! 3. `actions` interprets its values under a data type, and `builder` collects the operations.
//!
//! The detected data type is the first under which the whole text can be read.

mod actions;
mod builder;
mod consistency;
mod days;
mod edn;
mod etcd;
mod event;
mod initial;
mod json;
mod log;
mod lost_key;
mod mapping;
mod names;
mod nemesis;
mod outcome;
mod paste;
mod quoting;
mod record;
mod scan;
mod steps;
mod survey;
mod table;
#[cfg(test)]
mod tests;
mod time;
mod workload;

pub use mapping::Mapping;

use crate::{History, Options, Span, Specification};
use actions::Shape;
use builder::Builder;
use edn::Edn;
use event::Entry;
use faultline_text::{Text, say};
use record::{Field, Record};
use scan::Scanner;
use std::fmt;
use table::Header;

/// Quotations in error messages are cut off after this many characters.
const QUOTED_CHARS_MAX: usize = 60;

/// The detected format of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Format {
    pub syntax: Syntax,
    pub layout: Layout,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Syntax {
    Edn,
    /// Jepsen's `history.txt`.
    Text,
    Log,
    Json,
    JsonLines,
    Csv,
}

/// What one record describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layout {
    /// An invocation or a completion. Their order is that of the file.
    Events,
    /// An operation with its start and end times.
    Operations,
}

impl Syntax {
    /// The ending of a message, which shows what a record looks like.
    fn expectation(self) -> Text {
        let example = match self {
            Syntax::Edn | Syntax::Text | Syntax::Log => "{:process 0, :type :invoke, :f :read, :value nil}",
            Syntax::Json | Syntax::JsonLines => r#"{"client": 0, "op": "get", "result": 1, "start": 10, "end": 20}"#,
            Syntax::Csv => {
                return Text::new(
                    ": expected a row under the columns client, op, value, result, start and end",
                    "：每行应有 client、op、value、result、start、end 各列",
                );
            }
        };
        say!(": expected {example}", "：格式应为 {example}")
    }
}

impl Format {
    pub fn name(self) -> Text {
        let syntax = match self.syntax {
            Syntax::Edn => Text::same("EDN"),
            Syntax::Text => Text::new("Jepsen text", "Jepsen 文本"),
            Syntax::Log => Text::new("log", "日志"),
            Syntax::Json => Text::same("JSON"),
            Syntax::JsonLines => Text::same("JSON Lines"),
            Syntax::Csv => Text::same("CSV"),
        };
        match self.layout {
            Layout::Events => say!("{syntax}, one record per event", "{syntax:#}，每个事件一条记录"),
            Layout::Operations => say!("{syntax}, one record per operation", "{syntax:#}，每个操作一条记录"),
        }
    }
}

/// A parse error; the reason has no final full stop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadLine {
    pub number: usize,
    pub why: Text,
}

impl fmt::Display for BadLine {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "line {}: {}", self.number, self.why)
    }
}

impl std::error::Error for BadLine {}

#[allow(clippy::large_enum_variant, reason = "nearly every item is a record, and none is stored")]
enum Item<'a> {
    Record(Record<'a>),
    /// A map, or the cells of a row with their columns' names.
    Entries(Span, Vec<(Edn<'a>, Edn<'a>)>, Syntax),
    /// A line of other text.
    Other(Span),
}

/// A parse error at a byte offset.
struct Problem {
    offset: u32,
    why: Text,
    cause: Cause,
}

/// What a problem depends on, from the least to the most specific.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Cause {
    /// The data type has no such function.
    Function,
    /// The value does not fit the data type.
    Value,
    /// No data type would help.
    Text,
}

impl Problem {
    fn at(span: Span, why: Text) -> Problem {
        Problem { offset: span.start, why, cause: Cause::Text }
    }
}

impl History {
    /// Parses a history of less than 4 GB, stopping at the first invalid line. Lines end in `\n`.
    pub fn read(text: String, options: &Options) -> Result<History, BadLine> {
        History::read_with(text, options, &Mapping::default())
    }

    /// Like [`History::read`], with the user's meanings for fields and words.
    pub fn read_with(text: String, options: &Options, mapping: &Mapping) -> Result<History, BadLine> {
        let text = paste::cleaned(text);
        let header = Header::find(&text, mapping);
        let specifications =
            Specification::ALL.into_iter().filter(|it| options.specification.is_none_or(|given| given == *it));
        let mut furthest: Option<(Specification, Problem)> = None;
        for shape in specifications.flat_map(Shape::all) {
            let problem = match read_as(&text, header.as_ref(), shape, options, mapping) {
                Ok(history) => return Ok(History { text, ..history }),
                Err(problem) => problem,
            };
            // Of one data type's shapes, the last is the plain one, whose message is the most useful.
            let is_better = furthest.as_ref().is_none_or(|(specification, other)| {
                let order = (problem.offset, problem.cause).cmp(&(other.offset, other.cause));
                problem.cause == Cause::Text || order.is_gt() || order.is_eq() && *specification == shape.specification
            });
            let is_final = problem.cause == Cause::Text;
            furthest = if is_better { Some((shape.specification, problem)) } else { furthest };
            if is_final {
                break;
            }
        }
        let (_, Problem { offset, why, .. }) = furthest.expect("every data type has a shape");
        Err(BadLine { number: line_number(&text, offset as usize), why })
    }
}

fn read_as(
    text: &str,
    header: Option<&Header>,
    shape: Shape,
    options: &Options,
    mapping: &Mapping,
) -> Result<History, Problem> {
    let mut builder = Builder::new(text, shape, mapping);
    let syntax = add_all(&mut builder, text, header)?;
    let (syntax, skipped_lines) = if builder.has_misread_false() {
        builder = Builder::new(text, shape, mapping).with_false_as_error();
        add_all(&mut builder, text, header)?
    } else {
        syntax
    };
    let history = History { skipped_lines, ..builder.finish(syntax, options)? };
    workload::refuse_balances(&history).map(|()| history)
}

/// Adds all records, and returns the syntax and the number of other lines.
fn add_all<'a>(
    builder: &mut Builder<'a>,
    text: &'a str,
    header: Option<&'a Header>,
) -> Result<(Syntax, usize), Problem> {
    if let Some(table) = header {
        return Ok((Syntax::Csv, add_items(builder, table.items(text), text, header)?));
    }
    let mut scanner = Scanner::of(text);
    let skipped_lines = add_items(builder, &mut scanner, text, None)?;
    Ok((scanner.syntax.unwrap_or(Syntax::Text), skipped_lines))
}

/// Returns the number of lines that are not records. Those may only surround the records: among them, such a line could
/// be a damaged operation or mark an omission, and skipping it could change the verdict.
fn add_items<'a>(
    builder: &mut Builder<'a>,
    items: impl Iterator<Item = Result<Item<'a>, Problem>>,
    text: &str,
    header: Option<&Header>,
) -> Result<usize, Problem> {
    let mut skipped = 0;
    let mut has_records = false;
    let mut after_records = None;
    let has_column = |field| header.is_some_and(|header| header.has(field));
    let omits_nil = has_column(Field::Value) || has_column(Field::Result);
    let omits_expected = has_column(Field::Expected);
    for item in items {
        let (mut record, syntax) = match item? {
            Item::Record(record) => (record, Syntax::Text),
            Item::Entries(span, entries, syntax) => (builder.survey.record(span, entries), syntax),
            Item::Other(span) => {
                skipped += 1;
                after_records = after_records.or(has_records.then_some(span));
                continue;
            }
        };
        if let Some(other) = after_records {
            return Err(Problem::at(
                other,
                scan::not_an_operation(&text[other.start as usize..other.end as usize], syntax),
            ));
        }
        has_records = true;
        record.omits_nil = record.omits_nil || omits_nil;
        record.omits_expected = omits_expected;
        let problem = |cause| {
            let offset = record.span.start;
            move |why| Problem { offset, why, cause }
        };
        let [of_text, of_function] = [Cause::Text, Cause::Function].map(problem);
        let time = record.take(Field::Time).filter(|_| !record.is_jepsen);
        let entry =
            workload::refusal(&record, text).map_or_else(|| Entry::of(record, syntax, &mut builder.survey), Err);
        let entry = entry.map_err(of_text)?;
        builder.check(&entry, time)?;
        builder.supports(&entry).map_err(of_function)?;
        builder.add(entry)?;
    }
    Ok(skipped)
}

/// Whether the beginning of a file looks like a history.
pub fn is_likely(text: &str) -> bool {
    let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
    let has_period = has(&["\"start", "\"Call\"", "\"call", "\"invoke"]) && has(&["\"end", "\"Return\"", "\"return"]);
    // JSON objects count whatever their fields are called: reading them says which names are accepted.
    let object = text.trim_start().trim_start_matches('[').trim_start().strip_prefix('{');
    let is_json = object.is_some_and(|fields| fields.trim_start().starts_with('"'));
    has(&[":invoke", "\"invoke\"", "jepsen."])
        || has_period
        || is_json
        || Header::find(text, &Mapping::default()).is_some()
}

/// Parses an option's EDN value into the text that is compared; none for nil.
pub fn value(text: &str) -> Result<Option<String>, Text> {
    let mut reader = edn::Reader::of(text);
    let value = reader.next()?.ok_or(Text::new("a value is missing", "缺少值"))?;
    match reader.next()? {
        None => Ok(value.text().map(Into::into)),
        Some(_) => Err(Text::new("expected a single value", "只能有一个值")),
    }
}

fn line_number(text: &str, offset: usize) -> usize {
    1 + text.as_bytes()[..offset].iter().filter(|byte| **byte == b'\n').count()
}

/// A piece of the input that is short enough to quote.
fn shortened(words: &str) -> String {
    words.chars().take(QUOTED_CHARS_MAX).collect()
}

/// An error message that starts by quoting the input.
fn about(words: &str, says: Text) -> Text {
    let words = shortened(words);
    say!("“{words}” {says}", "“{words}”{}", says.zh)
}
