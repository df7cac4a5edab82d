//! The records of a table with a header row: CSV with any usual delimiter, cells copied from a spreadsheet, or Markdown.

use super::edn::{Edn, Reader};
use super::mapping::Mapping;
use super::names::Part;
use super::record::Field;
use super::survey::field_named;
use super::{Item, Problem, Syntax};
use crate::Span;
use csv::{ReaderBuilder, StringRecord, Trim};
use faultline_text::{Text, say};
use std::borrow::Cow;

/// A title and notes may precede the header.
const HEADER_LINE_MAX: usize = 50;
const HEADER_BYTES_MAX: usize = 4_096;

/// A table's header row.
pub(super) struct Header {
    /// Where the line begins.
    start: usize,
    delimiter: u8,
    columns: Vec<(String, Option<Field>)>,
}

impl Header {
    pub fn find(text: &str, mapping: &Mapping) -> Option<Header> {
        let lines =
            text.split_inclusive('\n').scan(0, |end, line| Some((std::mem::replace(end, *end + line.len()), line)));
        let mut lines = lines.take(HEADER_LINE_MAX).filter(|(_, line)| line.len() <= HEADER_BYTES_MAX);
        lines.find_map(|(start, line)| {
            if line.contains(['{', '}', ':']) && !line.trim_start_matches('"').starts_with(':') {
                return None;
            }
            b",;\t|".iter().find_map(|delimiter| {
                let names = reader(line, *delimiter).into_records().next()?.ok()?;
                let column = |name: &str| (name.to_owned(), field_named(name, 0, Part::Whole, mapping).0);
                let columns: Vec<_> = names.iter().map(column).collect();
                let fields = || columns.iter().filter_map(|(_, field)| *field);
                let is_named = fields().any(|field| matches!(field, Field::Function | Field::Type | Field::Start));
                // A row of Jepsen's text format has the same words as a header, after its process number.
                let is_data = names.iter().any(|name| name.parse::<u64>().is_ok());
                let is_header = is_named && !is_data && fields().count() >= 2 && fields().count() + columns.len() >= 6;
                is_header.then_some(Header { start, delimiter: *delimiter, columns })
            })
        })
    }

    /// The lines before the header, then each row.
    pub fn items<'a>(&'a self, text: &'a str) -> impl Iterator<Item = Result<Item<'a>, Problem>> {
        let line = |line: &str| Item::Other(Span { start: 0, end: line.len() as u32 });
        let title = text[..self.start].lines().filter(|line| line.contains(char::is_alphanumeric)).map(line).map(Ok);
        let mut rows = reader(&text[self.start..], self.delimiter);
        let mut row = StringRecord::new();
        let mut names = StringRecord::new();
        // `find` has parsed this row already.
        let _ = rows.read_record(&mut names);
        title.chain(std::iter::from_fn(move || {
            loop {
                let start = self.start + rows.position().byte() as usize;
                // The text is UTF-8 and rows may have any length, so reading cannot fail.
                rows.read_record(&mut row).ok().filter(|has_row| *has_row)?;
                let source = &text[start..self.start + rows.position().byte() as usize];
                let start = start + source.len() - source.trim_start_matches('\n').len();
                let span = Span { start: start as u32, end: (start + source.trim_matches('\n').len()) as u32 };
                // Concatenated files repeat the header, and Markdown underlines it.
                if row != names && row.iter().any(|cell| cell.contains(|letter| !"-: ".contains(letter))) {
                    return Some(self.item(&row, span).map_err(|why| Problem::at(span, why)));
                }
            }
        }))
    }

    fn item<'a>(&'a self, row: &StringRecord, span: Span) -> Result<Item<'a>, Text> {
        if row.iter().filter(|cell| !cell.is_empty()).count() < 2 {
            return Ok(Item::Other(span));
        }
        if row.iter().skip(self.columns.len()).any(|cell| !cell.is_empty()) {
            let cells = row.len();
            let columns = self.columns.len();
            return Err(say!(
                "this row has {cells} cells, but the header has {columns}: quote a value that contains the delimiter",
                "这一行有 {cells} 个单元格，表头却只有 {columns} 列：含分隔符的值要加引号"
            ));
        }
        let entry = |((name, field), cell): (&'a (String, Option<Field>), &str)| {
            let is_time = matches!(field, Some(Field::Start | Field::End | Field::Time));
            (Edn::Quoted(name.into()), if is_time { value(&self.plain_number(cell)) } else { value(cell) })
        };
        let filled = self.columns.iter().zip(row).filter(|(_, cell)| !cell.is_empty());
        Ok(Item::Entries(span, filled.map(entry).collect(), Syntax::Csv))
    }

    pub fn has(&self, wanted: Field) -> bool {
        self.columns.iter().any(|(_, field)| *field == Some(wanted))
    }

    /// A number without thousands separators, and with a decimal point. Locales that write a decimal comma separate
    /// cells with semicolons.
    fn plain_number<'a>(&self, cell: &'a str) -> Cow<'a, str> {
        let is_formatted = |letter: char| ",.' \u{202f}".contains(letter);
        if !cell.contains(is_formatted) || !cell.chars().all(|letter| letter.is_ascii_digit() || is_formatted(letter)) {
            return cell.into();
        }
        let last = cell.rfind([',', '.']).filter(|at| cell.matches(&cell[*at..=*at]).count() == 1);
        let thousands = if self.delimiter == b';' { '.' } else { ',' };
        let is_grouped =
            |at: usize| cell[at..].starts_with(thousands) && cell.len() - at == 4 && at <= 3 && !cell.starts_with('0');
        let point = last.filter(|at| !is_grouped(*at));
        let kept = |(at, letter): (usize, char)| {
            if Some(at) == point { Some('.') } else { letter.is_ascii_digit().then_some(letter) }
        };
        cell.char_indices().filter_map(kept).collect::<String>().into()
    }
}

fn reader(text: &str, delimiter: u8) -> csv::Reader<&[u8]> {
    ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .trim(Trim::All)
        .from_reader(text.as_bytes())
}

/// A cell is text, unless it is a collection in EDN or JSON.
fn value(cell: &str) -> Edn<'static> {
    // `="007"` keeps a spreadsheet from converting the text.
    let cell = cell.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"')).unwrap_or(cell);
    if matches!(cell, "" | "nil" | "null" | "NULL" | "None" | "<nil>") {
        return Edn::Nil;
    }
    // Data frames write the integers of a column with gaps as floats.
    let cell = cell.strip_suffix(".0").filter(|whole| whole.parse::<i64>().is_ok()).unwrap_or(cell);
    let mut reader = Reader::of(cell);
    let collection = (cell.starts_with(['[', '(']) || cell.starts_with("#{")).then(|| reader.next().ok()?).flatten();
    collection.filter(|_| reader.rest().is_empty()).map_or_else(|| Edn::Word(cell.to_owned().into()), |it| owned(&it))
}

fn owned(value: &Edn) -> Edn<'static> {
    match value {
        Edn::Nil => Edn::Nil,
        Edn::Sequence(members) => Edn::Sequence(members.iter().map(owned).collect()),
        Edn::Set(members) => Edn::Set(members.iter().map(owned).collect()),
        other => Edn::Word(other.shown().into_owned().into()),
    }
}
