//! Reads the keys of a figure, for a protocol's `annotations.toml` (`annotations.rs` explains them) and for a user's
//! edits (`docs/reference/figures.md`). The names in it need a run, so the caller checks them.
//!
//! To annotate a catalogue scenario, edit its figure in the page and press *Copy as text*. Merge those lines into the
//! scenario's table, add the other language, and write nodes' names as mentions (`{@id}`).

use crate::document::{Node, Result};
use faultline_specs::annotation::Show;

const CHARTS_MAX: i64 = 16;

/// Who wrote a figure, which decides its keys and whether a text needs both languages.
#[derive(Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Author {
    Catalogue,
    User,
}

/// The value of a key, or of an entry of `names` or `row`.
#[non_exhaustive]
pub struct Entry<'a> {
    pub value: Value<'a>,
    pub place: Node<'a>,
}

/// The first field of a pair is the name of a node or a row.
#[non_exhaustive]
pub enum Value<'a> {
    /// The first eight hexadecimal digits of the run's digest.
    Digest(u32),
    Title(Words<'a>),
    Caption(Words<'a>),
    Reason(Words<'a>),
    Rename(&'a str, Words<'a>),
    Keep(Vec<Name<'a>>),
    Apart(Vec<Name<'a>>),
    Omit(Vec<Name<'a>>),
    Columns(Vec<Name<'a>>),
    Idle(Vec<Name<'a>>),
    HideTags(Vec<Name<'a>>),
    Results(Vec<Name<'a>>),
    Without(Vec<Name<'a>>),
    Show(Show),
    /// Counted from 0.
    Charts(Vec<usize>),
    SubjectAt(&'a str),
    Culprit(&'a str),
    Fold(&'a str, Words<'a>),
    Label(&'a str, Words<'a>),
    Detail(&'a str, Words<'a>),
    Note(&'a str, Words<'a>),
}

/// An item of a list.
#[non_exhaustive]
pub struct Name<'a> {
    pub text: &'a str,
    pub place: Node<'a>,
}

/// A user's may be empty.
#[non_exhaustive]
pub struct Words<'a> {
    pub en: &'a str,
    pub zh: &'a str,
}

impl Author {
    /// The top-level keys.
    pub fn keys(self) -> &'static [&'static str] {
        match self {
            Author::Catalogue => &[
                "digest",
                "keep",
                "apart",
                "omit",
                "columns",
                "idle",
                "hide-tags",
                "results",
                "show",
                "charts",
                "subject-at",
                "culprit",
                "reason",
                "row",
            ],
            Author::User => &[
                "run",
                "title",
                "caption",
                "names",
                "columns",
                "keep",
                "omit",
                "culprit",
                "hide-tags",
                "without",
                "row",
                "hide",
                "grid",
                "zone",
                "controls",
                "try",
                "beside",
                "warm-up",
                "outage",
                "traffic",
            ],
        }
    }

    fn row_keys(self) -> &'static [&'static str] {
        match self {
            Author::Catalogue => &["fold", "label", "detail", "note"],
            Author::User => &["label", "note", "fold"],
        }
    }

    /// A user's edits apply in the order of their file, and the catalogue's in the order of the keys.
    fn entries<'a>(self, table: Node<'a>, keys: &[&str]) -> Result<Vec<(&'a str, Node<'a>)>> {
        let mut entries = table.with_keys(keys)?.entries()?;
        if self == Author::Catalogue {
            entries.sort_by_key(|(key, _)| keys.iter().position(|known| known == key));
        }
        Ok(entries)
    }

    fn words(self, node: Node<'_>) -> Result<Words<'_>> {
        let [en, zh] = match self {
            Author::Catalogue => node.both_languages()?,
            Author::User => either_language(node)?,
        };
        Ok(Words { en, zh })
    }
}

/// The entries of a figure's table, in the order in which they apply.
pub fn read(table: Node<'_>, author: Author) -> Result<Vec<Entry<'_>>> {
    let mut entries = Vec::new();
    for (key, place) in author.entries(table, author.keys())? {
        match key {
            // It says which run the figure is of, and changes nothing in it.
            "run" => {}
            // These are a description.
            "hide" | "grid" | "zone" | "controls" | "try" | "beside" | "warm-up" | "outage" | "traffic" => {}
            "names" => entries.extend(renames(place, author)?),
            "row" => entries.extend(rows(place, author)?),
            _ => entries.push(Entry { value: value(key, place, author)?, place }),
        }
    }
    Ok(entries)
}

/// The chosen keys of a table as the lines of a composed figure's description, each with its place. The crate `figure` has the
/// format, and reads it.
pub fn description<'a>(table: Node<'a>, is_chosen: &dyn Fn(&str) -> bool) -> Result<Vec<(String, Node<'a>)>> {
    let mut lines = Vec::new();
    for (key, node) in table.entries()?.into_iter().filter(|(key, _)| is_chosen(key)) {
        describe(0, key, node, &mut lines)?;
    }
    Ok(lines)
}

fn describe<'a>(depth: u8, key: &str, node: Node<'a>, lines: &mut Vec<(String, Node<'a>)>) -> Result<()> {
    if depth > 9 {
        return Err(node.error("this value is nested too deeply"));
    }
    let on_one_line = |text: &str| text.replace(['\t', '\r', '\n'], " ");
    let key = on_one_line(key);
    if let Some(word) = node.word() {
        lines.push((format!("{depth}{key}\t{}", on_one_line(&word)), node));
        return Ok(());
    }

    lines.push((format!("{depth}{key}"), node));
    let below = match node.items() {
        Ok(items) => items.into_iter().map(|item| ("", item)).collect(),
        Err(_) => node.entries().map_err(|_| node.error("expected a string, a list or a table"))?,
    };
    below.into_iter().try_for_each(|(key, node)| describe(depth + 1, key, node, lines))
}

fn value<'a>(key: &str, node: Node<'a>, author: Author) -> Result<Value<'a>> {
    Ok(match key {
        "digest" => Value::Digest(digest(node)?),
        "title" => Value::Title(author.words(node)?),
        "caption" => Value::Caption(author.words(node)?),
        "reason" => Value::Reason(author.words(node)?),
        "keep" => Value::Keep(names(node)?),
        "apart" => Value::Apart(names(node)?),
        "omit" => Value::Omit(names(node)?),
        "columns" => Value::Columns(names(node)?),
        "idle" => Value::Idle(names(node)?),
        "hide-tags" => Value::HideTags(names(node)?),
        "results" => Value::Results(names(node)?),
        "without" => Value::Without(names(node)?),
        "show" => Value::Show(show(node)?),
        "charts" => Value::Charts(charts(node)?),
        "subject-at" => Value::SubjectAt(node.str()?),
        "culprit" => Value::Culprit(node.str()?),
        _ => return Err(node.error(format!("unknown key `{key}`"))),
    })
}

fn renames(table: Node<'_>, author: Author) -> Result<Vec<Entry<'_>>> {
    let mut entries = Vec::new();
    for (id, place) in table.entries()? {
        entries.push(Entry { value: Value::Rename(id, author.words(place)?), place });
    }
    Ok(entries)
}

fn rows(table: Node<'_>, author: Author) -> Result<Vec<Entry<'_>>> {
    let mut entries = Vec::new();
    for (row, node) in table.entries()? {
        for (key, place) in author.entries(node, author.row_keys())? {
            let words = author.words(place)?;
            let value = match key {
                "fold" => Value::Fold(row, words),
                "label" => Value::Label(row, words),
                "detail" => Value::Detail(row, words),
                _ => Value::Note(row, words),
            };
            entries.push(Entry { value, place });
        }
    }
    Ok(entries)
}

fn names(list: Node<'_>) -> Result<Vec<Name<'_>>> {
    let mut names = Vec::new();
    for place in list.items()? {
        names.push(Name { text: place.str()?, place });
    }
    Ok(names)
}

fn charts(list: Node) -> Result<Vec<usize>> {
    let mut positions = Vec::new();
    for number in list.items()? {
        positions.push(number.number_in(1..=CHARTS_MAX)? as usize - 1);
    }
    Ok(positions)
}

fn digest(node: Node) -> Result<u32> {
    let digits = node.str()?;
    match u32::from_str_radix(digits, 16) {
        Ok(digest) if digits.len() == 8 => Ok(digest),
        _ => Err(node.error("expected the first eight hexadecimal digits of the run's digest")),
    }
}

fn show(choice: Node) -> Result<Show> {
    match choice.str()? {
        "steps" => Ok(Show::Steps),
        "subject" => Ok(Show::Subject),
        "both" => Ok(Show::Both),
        other => Err(choice.error(format!("unknown picture `{other}`; expected steps, subject or both"))),
    }
}

/// A string, or a table with `en`, `zh` or both. One language stands for the other.
fn either_language(node: Node<'_>) -> Result<[&str; 2]> {
    if node.entries().is_err() {
        return Ok([string(node)?; 2]);
    }

    node.with_keys(&["en", "zh"])?;
    match (node.optional("en"), node.optional("zh")) {
        (Some(en), Some(zh)) => Ok([string(en)?, string(zh)?]),
        (Some(only), None) | (None, Some(only)) => Ok([string(only)?; 2]),
        (None, None) => Err(node.error("expected a string, or `en` or `zh`")),
    }
}

fn string(node: Node<'_>) -> Result<&str> {
    node.string().ok_or_else(|| node.error("expected a string"))
}
