//! Identifiers, and their lookup.

use faultline_sql::Error;
use faultline_text::{Text, say};
use sqlparser::ast::{Ident, ObjectName};

use crate::refusal::{At, Result, Unsupported, excerpt};

/// An identifier without its quotes and qualifiers.
#[derive(Clone)]
pub(crate) struct Name {
    pub text: String,
    pub line: u32,
}

#[derive(Clone, Copy)]
pub(crate) enum Noun {
    Table,
    Column,
    Index,
    Savepoint,
}

impl Name {
    pub fn of(identifier: &Ident) -> Name {
        Name { text: identifier.value.clone(), line: identifier.span.start.line as u32 }
    }

    pub fn last(name: &ObjectName) -> Result<Name> {
        Ok(Name::of(name.0.last().and_then(|part| part.as_ident()).ok_or(Unsupported::Clause)?))
    }

    pub fn is(&self, other: &str) -> bool {
        self.text.eq_ignore_ascii_case(other)
    }

    /// Its position among `known`, or an error that suggests the nearest.
    pub fn find<'a>(&self, noun: Noun, known: impl Iterator<Item = &'a str> + Clone) -> Result<usize> {
        known.clone().position(|other| self.is(other)).ok_or_else(|| self.unknown(noun, &Vec::from_iter(known)))
    }

    pub fn unknown(&self, noun: Noun, known: &[&str]) -> Error {
        let noun = noun.text();
        let name = excerpt(&self.text);
        let advice = match self.nearest(known) {
            Some(nearest) => say!("Did you mean `{nearest}`?", "是不是想写 `{nearest}`？"),
            None => Text::new("Check the spelling, or define it first.", "请检查拼写，或先定义它。"),
        };
        say!("There is no {noun} `{name}` here. {advice}", "这里没有名为 `{name}` 的{noun:#}。{advice:#}").at(self.line)
    }

    /// The name that this one may be a misspelling of.
    pub fn nearest<'k>(&self, known: &[&'k str]) -> Option<&'k str> {
        let name = excerpt(&self.text).to_lowercase();
        let distance = |other: &&str| strsim::osa_distance(&name, &other.to_lowercase());
        known.iter().copied().min_by_key(distance).filter(|other| distance(other) <= name.chars().count() / 3)
    }

    pub fn repeated(&self) -> Error {
        let name = excerpt(&self.text);
        say!("`{name}` is already in use here. Rename or remove this one.", "`{name}` 重复了。请改名或删除这一处。")
            .at(self.line)
    }
}

impl Noun {
    fn text(self) -> Text {
        match self {
            Noun::Table => Text::new("table", "表"),
            Noun::Column => Text::new("column", "列"),
            Noun::Index => Text::new("index", "索引"),
            Noun::Savepoint => Text::new("savepoint", "保存点"),
        }
    }
}
