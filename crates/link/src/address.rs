//! A link, split into its route and its query.

use crate::cleaning::Cleaned;
use crate::parsing::{InputSlice, ParseError, Read};
use crate::route::Route;
use faultline_text::{Language, Text};

/// A link without the page's URL. Its `text` has no `#`.
pub struct Address {
    text: String,
    origin: Cleaned,
}

/// A part of a query.
#[derive(Clone, Copy)]
pub struct Pair<'a> {
    pub whole: InputSlice<'a>,
    pub key: InputSlice<'a>,
    /// Empty if the part has no `=`.
    pub value: InputSlice<'a>,
}

/// A colour theme that overrides the system's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    Light,
    Dark,
}

impl Address {
    /// Takes a link or a whole URL, and undoes what chats and sites have done to it.
    pub fn of(text: &str) -> Address {
        Cleaned::of(text).into()
    }

    /// Parses a link as it is written, or else cleaned. A program may have a parameter that looks like a tracker's.
    pub fn read<T, E>(text: &str, parse: impl Fn(&Address) -> Result<T, E>) -> Result<T, E> {
        let written = Address::from(Cleaned::as_written(text));
        parse(&written).or_else(|error| {
            let cleaned = Address::of(text);
            if cleaned.text == written.text && !cleaned.origin.is_truncated() { Err(error) } else { parse(&cleaned) }
        })
    }

    /// As [`Address::read`], with the range of an error in the text that was given.
    pub fn read_located<T>(text: &str, parse: impl Fn(&Address) -> Read<T>) -> Read<T> {
        Address::read(text, |address| parse(address).map_err(|error| address.locate(error)))
    }

    /// Moves an error's range from this address to the text that it was made of.
    pub fn locate(&self, error: Box<ParseError>) -> Box<ParseError> {
        self.origin.locate(error)
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn route(&self) -> Read<Route<'_>> {
        Route::of(self.path())
    }

    pub fn path(&self) -> InputSlice<'_> {
        let whole = InputSlice::of(&self.text);
        whole.split('?').map_or(whole, |(path, _)| path)
    }

    /// Without its `?`.
    pub fn query(&self) -> InputSlice<'_> {
        let whole = InputSlice::of(&self.text);
        whole.split('?').map_or(whole.after(self.text.len()), |(_, query)| query)
    }

    pub fn pairs(&self) -> impl Iterator<Item = Pair<'_>> {
        pairs(self.query())
    }

    /// The first value of a key.
    pub fn value(&self, key: &str) -> Option<InputSlice<'_>> {
        self.pairs().find(|pair| pair.key.text() == key).map(|pair| pair.value)
    }

    pub fn language(&self) -> Option<Language> {
        self.pairs().filter_map(Pair::language).last()
    }

    pub fn theme(&self) -> Option<Theme> {
        self.pairs().filter_map(Pair::theme).last()
    }

    pub fn is_embed(&self) -> bool {
        self.pairs().any(|pair| matches!(pair.whole.text(), "embed" | "embed=1"))
    }

    /// A notice that lists what cleaning has removed.
    pub fn note(&self) -> Option<Text> {
        self.origin.note()
    }
}

impl From<Cleaned> for Address {
    fn from(origin: Cleaned) -> Address {
        Address { text: origin.text(), origin }
    }
}

impl Pair<'_> {
    pub fn language(self) -> Option<Language> {
        match self.whole.text() {
            "lang=en" => Some(Language::English),
            "lang=zh" => Some(Language::SimplifiedChinese),
            _ => None,
        }
    }

    pub fn theme(self) -> Option<Theme> {
        match self.whole.text() {
            "theme=light" => Some(Theme::Light),
            "theme=dark" => Some(Theme::Dark),
            _ => None,
        }
    }
}

/// Splits the query of a link, or that after a file's name.
pub fn pairs(query: InputSlice<'_>) -> impl Iterator<Item = Pair<'_>> {
    query.split_all('&').filter(|whole| !whole.text().is_empty()).map(|whole| {
        let (key, value) = whole.split('=').unwrap_or((whole, whole.after(whole.text().len())));
        Pair { whole, key, value }
    })
}
