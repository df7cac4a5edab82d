//! A TOML file whose values know their line, with typed accessors whose errors name file and line.

use faultline_text::Text;
use std::fmt;
use std::path::{Path, PathBuf};
use toml::Spanned;
use toml::de::{DeTable, DeValue};

pub type Result<T> = std::result::Result<T, Error>;

/// A one-line error: `file:line: message`.
#[derive(Debug)]
pub struct Error(String);

impl Error {
    pub fn in_file(path: &Path, problem: impl fmt::Display) -> Error {
        Error(format!("{}: {problem}", path.display()))
    }
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(&self.0.replace('\n', " "))
    }
}

pub struct Document {
    /// Starts at the crate's folder, so that no path of the build machine reaches a binary.
    pub path: PathBuf,
    root: Value,
}

struct Value {
    line: usize,
    kind: Kind,
}

enum Kind {
    String(String),
    Integer(i64),
    Boolean(bool),
    Array(Vec<Value>),
    /// In file order.
    Table(Vec<(String, Value)>),
    Other,
}

impl Document {
    pub fn parse(path: PathBuf, text: &str) -> Result<Document> {
        // Editors and checkouts on Windows add these; the content must not depend on them.
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let newlines: Vec<usize> = text.match_indices('\n').map(|(offset, _)| offset).collect();
        let line = |offset: usize| newlines.partition_point(|newline| *newline < offset) + 1;
        match DeTable::parse(&text) {
            Ok(table) => Ok(Document { root: Value { line: 1, kind: table_of(table.get_ref(), &line) }, path }),
            Err(error) => {
                let line = error.span().map_or(1, |span| line(span.start));
                Err(Error(format!("{}:{line}: {}", path.display(), error.message())))
            }
        }
    }

    pub fn root(&self) -> Node<'_> {
        Node { path: &self.path, value: &self.root }
    }

    /// The name of the folder that holds the file.
    pub fn folder(&self) -> String {
        self.path.parent().and_then(Path::file_name).unwrap_or_default().to_string_lossy().into_owned()
    }
}

fn table_of(table: &DeTable, line: &impl Fn(usize) -> usize) -> Kind {
    let mut entries: Vec<_> = table.iter().collect();
    entries.sort_by_key(|(key, _)| key.span().start);
    let entries = entries.into_iter().map(|(key, value)| {
        (key.get_ref().to_string(), Value { line: line(key.span().start), kind: value_of(value, line).kind })
    });
    Kind::Table(entries.collect())
}

fn value_of(value: &Spanned<DeValue>, line: &impl Fn(usize) -> usize) -> Value {
    let kind = match value.get_ref() {
        DeValue::String(text) => Kind::String(text.to_string()),
        DeValue::Integer(number) => {
            i64::from_str_radix(number.as_str(), number.radix()).map_or(Kind::Other, Kind::Integer)
        }
        DeValue::Boolean(value) => Kind::Boolean(*value),
        DeValue::Array(items) => Kind::Array(items.iter().map(|item| value_of(item, line)).collect()),
        DeValue::Table(table) => table_of(table, line),
        _ => Kind::Other,
    };
    Value { line: line(value.span().start), kind }
}

/// A value of a document.
#[derive(Clone, Copy)]
pub struct Node<'a> {
    path: &'a Path,
    value: &'a Value,
}

impl<'a> Node<'a> {
    /// `file:line`.
    pub fn location(self) -> String {
        format!("{}:{}", self.path.display(), self.value.line)
    }

    pub fn error(self, problem: impl fmt::Display) -> Error {
        Error(format!("{}: {problem}", self.location()))
    }

    pub fn entries(self) -> Result<Vec<(&'a str, Node<'a>)>> {
        let Kind::Table(entries) = &self.value.kind else { return Err(self.error("expected a table")) };
        Ok(entries.iter().map(|(key, value)| (key.as_str(), Node { value, ..self })).collect())
    }

    /// Rejects unknown keys, because a misspelt optional key would otherwise be ignored.
    pub fn with_keys(self, known: &[&str]) -> Result<Node<'a>> {
        match self.entries()?.into_iter().find(|(key, _)| !known.contains(key)) {
            Some((key, node)) => Err(node.error(format!("unknown key `{key}`; expected one of {}", known.join(", ")))),
            None => Ok(self),
        }
    }

    pub fn optional(self, key: &str) -> Option<Node<'a>> {
        self.entries().ok()?.into_iter().find(|(known, _)| *known == key).map(|(_, node)| node)
    }

    pub fn get(self, key: &str) -> Result<Node<'a>> {
        self.optional(key).ok_or_else(|| self.error(format!("missing key `{key}`")))
    }

    /// The entries of the table under `key`; none if the key is absent.
    pub fn entries_of(self, key: &str) -> Result<Vec<(&'a str, Node<'a>)>> {
        self.optional(key).map_or(Ok(Vec::new()), Node::entries)
    }

    /// The items of the array under `key`; none if the key is absent.
    pub fn items_of(self, key: &str) -> Result<Vec<Node<'a>>> {
        self.optional(key).map_or(Ok(Vec::new()), Node::items)
    }

    pub fn items(self) -> Result<Vec<Node<'a>>> {
        let Kind::Array(items) = &self.value.kind else { return Err(self.error("expected an array")) };
        Ok(items.iter().map(|value| Node { value, ..self }).collect())
    }

    pub fn str(self) -> Result<&'a str> {
        match &self.value.kind {
            Kind::String(text) if !text.trim().is_empty() => Ok(text),
            _ => Err(self.error("expected a non-empty string")),
        }
    }

    /// Unlike [`Node::str`], it may be empty.
    pub fn string(self) -> Option<&'a str> {
        if let Kind::String(text) = &self.value.kind { Some(text) } else { None }
    }

    /// A string or a whole number, as text.
    pub(crate) fn word(self) -> Option<String> {
        match &self.value.kind {
            Kind::String(text) => Some(text.clone()),
            Kind::Integer(number) => Some(number.to_string()),
            _ => None,
        }
    }

    pub fn boolean(self) -> Result<bool> {
        match self.value.kind {
            Kind::Boolean(value) => Ok(value),
            _ => Err(self.error("expected `true` or `false`")),
        }
    }

    pub fn number_in(self, range: std::ops::RangeInclusive<i64>) -> Result<i64> {
        match self.value.kind {
            Kind::Integer(number) if range.contains(&number) => Ok(number),
            _ => Err(self.error(format!("expected a whole number from {} to {}", range.start(), range.end()))),
        }
    }

    /// The string, kept for as long as the program runs.
    pub(crate) fn kept(self) -> Result<&'static str> {
        Ok(kept(self.str()?))
    }

    /// The strings of a table with `en` and `zh`.
    pub(crate) fn both_languages(self) -> Result<[&'a str; 2]> {
        if !matches!(self.value.kind, Kind::Table(_)) {
            return Err(self.error("expected both languages: write `<key>.en` and `<key>.zh`"));
        }
        self.with_keys(&["en", "zh"])?;
        Ok([self.get("en")?.str()?, self.get("zh")?.str()?])
    }

    /// A table with `en` and `zh`.
    pub(crate) fn text(self) -> Result<Text> {
        let [en, zh] = self.both_languages()?;
        Ok(Text::new(kept(en), kept(zh)))
    }

    pub(crate) fn text_of(self, key: &str) -> Result<Text> {
        self.get(key)?.text()
    }

    /// The value under `key`, if there is one.
    pub(crate) fn maybe<T>(self, key: &str, read: impl FnOnce(Node<'a>) -> Result<T>) -> Result<Option<T>> {
        self.optional(key).map(read).transpose()
    }

    pub(crate) fn flag(self, key: &str) -> Result<bool> {
        self.optional(key).map_or(Ok(false), Node::boolean)
    }

    pub(crate) fn url(self) -> Result<&'static str> {
        if self.str()?.starts_with("https://") { self.kept() } else { Err(self.error("expected an https:// URL")) }
    }

    /// The `key=value` parts of a link's query, each with the node that holds it. A long query may be an array of strings.
    pub fn query(self) -> Result<Vec<(&'a str, &'a str, Node<'a>)>> {
        let mut parts = Vec::new();
        for node in self.items().unwrap_or_else(|_| vec![self]) {
            for part in node.str()?.split('&') {
                let pair = part.split_once('=').filter(|(key, value)| !key.is_empty() && !value.is_empty());
                let (key, value) = pair.ok_or_else(|| node.error(format!("`{part}` is not of the form key=value")))?;
                parts.push((key, value, node));
            }
        }
        Ok(parts)
    }
}

pub(crate) fn kept(text: &str) -> &'static str {
    text.to_owned().leak()
}

/// Reads each item, and keeps the results for as long as the program runs.
pub(crate) fn list<I, T>(items: impl IntoIterator<Item = I>, read: impl FnMut(I) -> Result<T>) -> Result<&'static [T]> {
    Ok(items.into_iter().map(read).collect::<Result<Vec<_>>>()?.leak())
}
