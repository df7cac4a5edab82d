//! Errors that point at the source.

use faultline_text::{Text, say};
use std::fmt;

/// A range within one line. Lines and columns count from 1, in characters. Line 0 is a built-in component's source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Location {
    pub line: u16,
    pub column: u16,
    pub length: u16,
}

impl Location {
    pub(crate) const START: Location = Location { line: 1, column: 1, length: 0 };

    /// The text with this range replaced. A range beyond the text is at its end, and one in a component has no place.
    pub fn replaced(self, text: &str, replacement: &str) -> Option<String> {
        let lines_before = text.split_inclusive('\n').take(usize::from(self.line).checked_sub(1)?);
        let advance = |from: usize, characters: u16| {
            from + text[from..].chars().take(characters.into()).map(char::len_utf8).sum::<usize>()
        };
        let start = advance(lines_before.map(str::len).sum(), self.column.checked_sub(1)?);
        Some([&text[..start], replacement, &text[advance(start, self.length)..]].concat())
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    pub at: Location,
    /// What is wrong, and how to fix it.
    pub message: Text,
    /// Text that fixes the error when it replaces the range.
    pub replacement: Option<String>,
}

pub(crate) type Result<T> = std::result::Result<T, Box<Error>>;

impl Error {
    pub(crate) fn new(at: Location, message: Text) -> Box<Error> {
        Box::new(Error { at, message, replacement: None })
    }

    pub(crate) fn replacing(mut self: Box<Error>, replacement: &str) -> Box<Error> {
        self.replacement = Some(replacement.to_owned());
        self
    }

    /// An error about an unknown name. It suggests a similar known name if there is one, and otherwise gives `fix`.
    pub(crate) fn unknown(at: Location, name: &str, known: &[&str], what: Text, fix: Text) -> Box<Error> {
        let distance = |other: &&&str| strsim::osa_distance(&name.to_ascii_lowercase(), &other.to_ascii_lowercase());
        let rank = |other: &&&str| (distance(other), other.chars().next() != name.chars().next());
        match known.iter().min_by_key(rank).filter(|other| distance(other) <= (name.len() / 3).min(2)) {
            Some(other) => Error::new(at, say!("{what}. Did you mean “{other}”?", "{what:#}。是否想输入“{other}”？"))
                .replacing(other),
            None => Error::new(at, say!("{what}. {fix}.", "{what:#}。{fix:#}。")),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let message = &self.message;
        match self.at {
            Location { line: 0, .. } => write!(formatter, "{message}"),
            Location { line, column: 0, .. } => write!(formatter, "line {line}: {message}"),
            Location { line, column, .. } => write!(formatter, "line {line}, column {column}: {message}"),
        }
    }
}

impl std::error::Error for Error {}

/// The first of each line, in the order of the source, and no more than anyone reads.
pub(crate) fn in_order(mut errors: Vec<Error>) -> Vec<Error> {
    errors.sort_by_key(|error| error.at.line);
    errors.dedup_by_key(|error| error.at.line);
    errors.truncate(crate::limits::ERRORS);
    errors
}

/// Returns an [`Error`] with a message in both languages.
macro_rules! fail {
    ($at:expr, $en:literal, $zh:literal $(,)?) => {
        return Err($crate::error::Error::new($at, faultline_text::say!($en, $zh)))
    };
}

/// Adds a warning with a message in both languages to a list.
macro_rules! caution {
    ($warnings:expr, $at:expr, $en:literal, $zh:literal $(,)?) => {
        $warnings.push($crate::lint::warning($at, faultline_text::say!($en, $zh)))
    };
}

/// Returns the run-time error for something that is not supported. It is an input error.
macro_rules! fatal {
    ($en:literal, $zh:literal $(,)?) => {
        return Err($crate::runtime::exception::Exception::fatal(faultline_text::say!($en, $zh)))
    };
}

/// Returns the run-time error for something that Python or the real product refuses too. It violates `no-errors`.
macro_rules! mistake {
    ($en:literal, $zh:literal $(,)?) => {
        return Err($crate::runtime::exception::Exception::mistake(faultline_text::say!($en, $zh)))
    };
}
