//! A figure's edits as TOML, with the keys of `annotations.toml`. The command line reads them.

use crate::composition::{Description, Entry, inputs};
use faultline_protocol::annotation::{Annotation, Figure};
use faultline_text::{Language, Text};

/// The key of the run's link.
pub const RUN: &str = "run";

/// A Markdown block with the link of the unedited run. A text that is the same in both languages is written as `language`.
pub fn block(link: &str, figure: &Figure, description: &Description, language: Language) -> String {
    let mut description = description.clone();
    description.remove(inputs::KEY);
    let lines = format!("{RUN} = {}\n{}{}", quoted(link), write(figure, language), described(&description, ""));
    let longest = lines.split(|letter| letter != '`').map(str::len).max().unwrap_or_default();
    let fence = "`".repeat(3.max(longest + 1));
    format!("{fence}toml faultline\n{lines}{fence}\n")
}

/// Every key is dotted, so that the lines can be pasted under a scenario's table.
pub fn write(figure: &Figure, language: Language) -> String {
    let mut columns = Vec::new();
    let mut keep = Vec::new();
    let mut omit = Vec::new();
    let mut hide_tags = Vec::new();
    let mut without = Vec::new();
    let mut general = Vec::new();
    let mut rows = Vec::new();
    for edit in figure.annotations() {
        match edit {
            Annotation::Title(text) => general.insert(0, translations("title", text, language)),
            Annotation::Caption(text) => general.push(translations("caption", text, language)),
            Annotation::Rename(node, text) => {
                general.push(translations(&format!("names.{}", key(node)), text, language))
            }
            Annotation::Culprit(name) => general.push(format!("culprit = {}\n", quoted(name))),
            Annotation::Columns(names) => columns.extend(names.iter().map(|name| quoted(name))),
            Annotation::Keep(names) => keep.extend(names.iter().map(|name| quoted(name))),
            Annotation::Omit(names) => omit.extend(names.iter().map(|name| quoted(name))),
            Annotation::HideTags(names) => hide_tags.extend(names.iter().map(|name| quoted(name))),
            Annotation::Without(extra) => without.push(quoted(extra.word())),
            Annotation::Label(name, text) => rows.push(row(name, "label", text, language)),
            Annotation::Note(name, text) => rows.push(row(name, "note", text, language)),
            Annotation::Fold(name, text) => rows.push(row(name, "fold", text, language)),
            _ => {}
        }
    }

    let mut lines = general.concat();
    let lists = [("columns", columns), ("keep", keep), ("omit", omit), ("hide-tags", hide_tags), ("without", without)];
    for (key, names) in lists {
        if !names.is_empty() {
            lines += &format!("{key} = [{}]\n", names.join(", "));
        }
    }
    lines + &rows.concat()
}

/// Tries and their steps have headers, and so come last. `path` is that of the table, with its full stop.
fn described(table: &Entry, path: &str) -> String {
    let has_headers = |entry: &Entry| ["try", "step"].contains(&entry.key.as_str()) && !entry.is_empty();
    let (tables, values): (Vec<&Entry>, Vec<&Entry>) = table.entries.iter().partition(|entry| has_headers(entry));

    let mut lines: String = values.iter().map(|entry| format!("{} = {}\n", key(&entry.key), inline(entry))).collect();
    for list in tables {
        for item in &list.entries {
            lines += &format!("\n[[{path}{}]]\n{}", list.key, described(item, &format!("{path}{}.", list.key)));
        }
    }
    lines
}

fn inline(entry: &Entry) -> String {
    let joined = |write: fn(&Entry) -> String| entry.entries.iter().map(write).collect::<Vec<_>>().join(", ");
    match &entry.word {
        Some(word) => quoted(word),
        None if entry.is_list() => format!("[{}]", joined(inline)),
        None => format!("{{ {} }}", joined(|entry| format!("{} = {}", key(&entry.key), inline(entry)))),
    }
}

fn row(name: &str, key: &str, text: &Text, language: Language) -> String {
    translations(&format!("row.{}.{key}", quoted(name)), text, language)
}

fn translations(key: &str, text: &Text, language: Language) -> String {
    let [en, zh] =
        [("en", &text.en), ("zh", &text.zh)].map(|(code, words)| format!("{key}.{code} = {}\n", quoted(words)));
    match language {
        _ if !text.is_untranslated() => en + &zh,
        Language::English => en,
        Language::SimplifiedChinese => zh,
    }
}

fn key(name: &str) -> String {
    let is_bare = name.bytes().all(|letter| letter.is_ascii_alphanumeric() || letter == b'_');
    if is_bare && !name.is_empty() { name.to_owned() } else { quoted(name) }
}

/// A figure's texts have no control characters.
fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}
