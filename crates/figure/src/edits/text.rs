//! A figure's edits as TOML, with the keys of `annotations.toml`. The command line reads them.

use faultline_protocol::annotation::{Annotation, Figure};
use faultline_text::{Language, Text};

/// The key of the run's link.
pub const RUN: &str = "run";

/// A Markdown block with the link of the unedited run. A text that is the same in both languages is written as `language`.
pub fn block(link: &str, figure: &Figure, language: Language) -> String {
    let lines = format!("{RUN} = {}\n{}", quoted(link), write(figure, language));
    let longest = lines.split(|letter| letter != '`').map(str::len).max().unwrap_or_default();
    let fence = "`".repeat(3.max(longest + 1));
    format!("{fence}toml faultline\n{lines}{fence}\n")
}

/// Every key is dotted, so that the lines can be pasted under a scenario's table.
pub fn write(figure: &Figure, language: Language) -> String {
    let mut lists = ["columns", "keep", "omit", "hide-tags", "without"].map(|key| (key, Vec::new()));
    let mut general = Vec::new();
    let mut rows = Vec::new();
    for edit in figure.annotations() {
        let row =
            |name: &str, key: &str, text: &Text| translations(&format!("row.{}.{key}", quoted(name)), text, language);
        let mut list = |key: &str, names: &mut dyn Iterator<Item = &str>| {
            lists.iter_mut().filter(|(own, _)| *own == key).for_each(|(_, all)| all.extend(names.map(quoted)));
        };
        match edit {
            Annotation::Title(text) => general.insert(0, translations("title", text, language)),
            Annotation::Caption(text) => general.push(translations("caption", text, language)),
            Annotation::Rename(node, text) => {
                general.push(translations(&format!("names.{}", key(node)), text, language))
            }
            Annotation::Culprit(name) => general.push(format!("culprit = {}\n", quoted(name))),
            Annotation::Columns(names) => list("columns", &mut names.iter().map(|name| &**name)),
            Annotation::Keep(names) => list("keep", &mut names.iter().map(|name| &**name)),
            Annotation::Omit(names) => list("omit", &mut names.iter().map(|name| &**name)),
            Annotation::HideTags(names) => list("hide-tags", &mut names.iter().map(|name| &**name)),
            Annotation::Without(extra) => list("without", &mut [extra.word()].into_iter()),
            Annotation::Label(name, text) => rows.push(row(name, "label", text)),
            Annotation::Note(name, text) => rows.push(row(name, "note", text)),
            Annotation::Fold(name, text) => rows.push(row(name, "fold", text)),
            _ => {}
        }
    }

    let lists = lists.into_iter().filter(|(_, names)| !names.is_empty());
    let lists = lists.map(|(key, names)| format!("{key} = [{}]\n", names.join(", ")));
    general.into_iter().chain(lists).chain(rows).collect()
}

fn translations(key: &str, text: &Text, language: Language) -> String {
    let [en, zh] =
        [("en", &text.en), ("zh", &text.zh)].map(|(code, words)| format!("{key}.{code} = {}\n", quoted(words)));
    match language {
        _ if text.en != text.zh => en + &zh,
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
