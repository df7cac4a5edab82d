//! What the user says that a file's fields and words mean: `got=result, note=ignore, result:MISS=nil`.

use super::about;
use super::event::Function;
use super::record::Field;
use faultline_text::{Text, say};

pub(super) const IGNORE: &str = "ignore";
/// Stands for every word, and for the result that a read lacks.
const ANY: &str = "*";
pub(super) const ABSENT: &str = "absent";
const STATUSES: [&str; 6] = ["invoke", "ok", "fail", "timeout", "false", "not-found"];
const RESULTS: [&str; 5] = ["nil", "ok", "fail", "timeout", "false"];

/// Meanings that override what the reader would detect.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mapping {
    /// By the field's name, which for a nested one is a dotted path. `None` ignores it.
    fields: Vec<(String, Option<Field>)>,
    /// The words of an operation, a status or a result, each with the one to read instead.
    words: Vec<(Field, String, String)>,
}

impl Mapping {
    /// Parses entries that are separated by commas.
    pub fn parse(text: &str) -> Result<Mapping, Text> {
        let mut mapping = Mapping::default();
        for entry in text.split([',', '，']).map(str::trim).filter(|entry| !entry.is_empty()) {
            let shape = Text::new(
                "is not a mapping: write a field as got=result, or a word as result:MISS=nil",
                "不是有效的映射：字段写成 got=result，取值写成 result:MISS=nil",
            );
            let (from, to) = entry.rsplit_once('=').ok_or_else(|| about(entry, shape))?;
            mapping.add(from.trim(), to.trim())?;
        }
        Ok(mapping)
    }

    fn add(&mut self, from: &str, to: &str) -> Result<(), Text> {
        let one_of = |words: &[&str]| {
            let en = words.join(", ");
            let zh = words.join("、");
            about(to, say!("is not one of: {en}", "无效，可选值：{zh}"))
        };
        let (field, word) = match from.split_once(':') {
            Some(("op", _)) if Function::named(to).is_none() => return Err(super::event::unknown(to)),
            Some(("op", word)) => (Field::Function, word),
            Some(("status", _)) if !STATUSES.contains(&to) => return Err(one_of(&STATUSES)),
            Some(("status", word)) => (Field::Type, word),
            Some(("result", _)) if !RESULTS.contains(&to) => return Err(one_of(&RESULTS)),
            Some(("result", word)) => (Field::Result, word),
            _ => {
                let field = Field::WORDS.iter().find(|(word, _)| *word == to).map(|(_, field)| *field);
                if field.is_none() && to != IGNORE {
                    return Err(one_of(&[&Field::WORDS.map(|(word, _)| word)[..], &[IGNORE]].concat()));
                }
                self.fields.push((from.to_owned(), field));
                return Ok(());
            }
        };
        self.words.push((field, word.to_owned(), to.to_owned()));
        Ok(())
    }

    /// `None` unless the mapping names the field.
    pub(super) fn field(&self, name: &str) -> Option<Option<Field>> {
        self.fields.iter().rfind(|(own, _)| own.eq_ignore_ascii_case(name)).map(|(_, field)| *field)
    }

    /// Whether it names a field inside this one.
    pub(super) fn looks_into(&self, name: &str) -> bool {
        self.fields.iter().any(|(own, _)| own.rsplit_once('.').is_some_and(|(outer, _)| outer.starts_with(name)))
    }

    /// Whether it gives this meaning to some field.
    pub(super) fn assigns(&self, field: Field) -> bool {
        self.fields.iter().any(|(_, own)| *own == Some(field))
    }

    pub(super) fn word(&self, field: Field, word: &str) -> Option<&str> {
        self.words.iter().rfind(|(own, from, _)| *own == field && from == word).map(|(.., to)| &**to)
    }

    /// The meaning of the results of updates that are not understood.
    pub(super) fn other_results(&self) -> Option<&str> {
        self.word(Field::Result, ANY)
    }
}
