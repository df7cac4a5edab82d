//! The two languages in the course's files.

use faultline_text::{Language, Text, say};
use serde::{Deserialize, Deserializer};
use std::collections::BTreeMap;

/// In one language, or in both.
#[derive(Deserialize)]
#[serde(untagged, deny_unknown_fields, expecting = "a text is a string, or a table with the strings en and zh")]
enum Written {
    One(String),
    Both { en: String, zh: String },
}

impl From<Written> for Text {
    fn from(written: Written) -> Text {
        match written {
            Written::One(text) => Text { en: text.clone().into(), zh: text.into() },
            Written::Both { en, zh } => Text { en: en.into(), zh: zh.into() },
        }
    }
}

pub(crate) fn text<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Text, D::Error> {
    Written::deserialize(deserializer).map(Text::from)
}

pub(crate) fn texts<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Text>, D::Error> {
    Ok(Vec::<Written>::deserialize(deserializer)?.into_iter().map(Text::from).collect())
}

/// The faults of a run, each in words.
pub(crate) fn in_sentence(faults: impl Iterator<Item = Text>) -> Text {
    match faults.reduce(|all, next| say!("{all}; {next}", "{all:#}；{next:#}")) {
        Some(all) => say!("Faults: {all}.", "故障：{all:#}。"),
        None => Text::new("This happens even without a fault.", "即使没有任何故障，也会出现这个问题。"),
    }
}

/// The Chinese titles of a program's properties, by their IDs.
#[derive(Clone, Debug, Default, Deserialize)]
pub(crate) struct ChineseTitles(pub BTreeMap<String, String>);

impl ChineseTitles {
    /// The code with its properties' one-line docstrings in this language, so that its runs show them. Every line keeps its number.
    pub fn translate(&self, code: &str, language: Language) -> String {
        let title_of = |definition: &str| {
            let name = definition.strip_prefix("def ")?.split_once('(')?.0;
            let is_plain = |title: &&String| !title.contains(['"', '\\']) && !title.contains(char::is_control);
            self.0.get(&name.replace('_', "-")).filter(is_plain).filter(|_| language == Language::SimplifiedChinese)
        };
        let translated = |(previous, line): (&str, &str)| {
            let docstring =
                line.split_once("\"\"\"").filter(|(indent, rest)| indent.trim().is_empty() && rest.ends_with("\"\"\""));
            match docstring.zip(title_of(previous)) {
                Some(((indent, _), title)) => format!("{indent}\"\"\"{title}\"\"\"\n"),
                None => format!("{line}\n"),
            }
        };
        [""].into_iter().chain(code.lines()).zip(code.lines()).map(translated).collect()
    }

    pub fn title(&self, id: &str, title: &Text) -> Text {
        Text { en: title.en.clone(), zh: self.0.get(id).map_or_else(|| title.zh.clone(), |own| own.clone().into()) }
    }
}
