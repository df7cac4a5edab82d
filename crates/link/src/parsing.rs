//! Parsing helpers shared by links, faults and search requests: text slices with positions, errors and spelling
//! suggestions.

use faultline_text::Text;
use faultline_text::say;
use std::error::Error;
use std::fmt;
use std::ops::Range;

/// The maximum number of characters that an error quotes.
const QUOTED_MAX: usize = 60;

/// A parse error with its position and a suggested fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The invalid text, truncated if it is long.
    pub part: String,
    /// Its byte range in the input.
    pub range: Range<usize>,
    /// The problem, as a lower-case phrase.
    pub what: Text,
    /// The fix, as a sentence without a full stop.
    pub fix: Text,
    /// The likely replacement for `part`. An empty string means that the part should be removed.
    pub instead: Option<String>,
    /// The ID of the closest catalogue scenario; `None` if the input was not a whole link.
    pub nearest: Option<&'static str>,
}

/// A parse result. The error is boxed to keep the success path small.
pub type Read<T> = Result<T, Box<ParseError>>;

impl ParseError {
    /// Sets the likely replacement.
    pub fn meaning(mut self: Box<ParseError>, instead: &str) -> Box<ParseError> {
        self.instead = Some(instead.to_owned());
        self
    }

    /// The whole error as text, for the CLI and for screen readers.
    pub fn sentence(&self) -> Text {
        let ParseError { part, what, fix, .. } = self;
        let from = self.range.start + 1;
        if part.is_empty() {
            return say!("At character {from}: {what}. {fix}.", "第 {from} 个字符处：{what:#}。{fix:#}。");
        }
        say!("“{part}” at character {from}: {what}. {fix}.", "第 {from} 个字符处的“{part}”：{what:#}。{fix:#}。")
    }
}

/// The English [`ParseError::sentence`].
impl fmt::Display for ParseError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.sentence().en)
    }
}

impl Error for ParseError {}

/// A slice of the input that knows its position.
#[derive(Clone, Copy, Debug)]
pub struct InputSlice<'a> {
    text: &'a str,
    start: usize,
}

impl<'a> InputSlice<'a> {
    pub fn of(text: &'a str) -> InputSlice<'a> {
        InputSlice { text, start: 0 }
    }

    pub fn text(self) -> &'a str {
        self.text
    }

    /// The byte range in the input.
    pub fn range(self) -> Range<usize> {
        self.start..self.start + self.text.len()
    }

    /// Skips this many bytes.
    pub fn after(self, bytes: usize) -> InputSlice<'a> {
        InputSlice { text: &self.text[bytes..], start: self.start + bytes }
    }

    /// Splits at the first `mark`.
    pub fn split(self, mark: char) -> Option<(InputSlice<'a>, InputSlice<'a>)> {
        self.text.find(mark).map(|at| self.split_at(at, mark))
    }

    /// Splits at the last `mark`.
    pub fn split_last(self, mark: char) -> Option<(InputSlice<'a>, InputSlice<'a>)> {
        self.text.rfind(mark).map(|at| self.split_at(at, mark))
    }

    fn split_at(self, at: usize, mark: char) -> (InputSlice<'a>, InputSlice<'a>) {
        let before = &self.text[..at];
        let after = &self.text[at + mark.len_utf8()..];
        (
            InputSlice { text: before, start: self.start },
            InputSlice { text: after, start: self.start + at + mark.len_utf8() },
        )
    }

    /// Splits at every `mark`.
    pub fn split_all(self, mark: char) -> impl Iterator<Item = InputSlice<'a>> {
        let mut start = self.start;
        self.text.split(mark).map(move |text| {
            let slice = InputSlice { text, start };
            start += text.len() + mark.len_utf8();
            slice
        })
    }

    /// An error at this slice, with the problem and the fix.
    pub fn bad(self, what: Text, fix: Text) -> Box<ParseError> {
        let part = match self.text.char_indices().nth(QUOTED_MAX) {
            Some((end, _)) => format!("{}…", &self.text[..end]),
            None => self.text.to_owned(),
        };
        Box::new(ParseError { part, range: self.range(), what, fix, instead: None, nearest: None })
    }

    /// Parses an unsigned integer from `minimum` to `maximum`.
    pub fn number(self, minimum: u64, maximum: u64) -> Read<u64> {
        let digits = !self.text.is_empty() && self.text.len() <= 20 && self.text.bytes().all(|b| b.is_ascii_digit());
        match self.text.parse::<u64>() {
            Ok(number) if digits && (minimum..=maximum).contains(&number) => Ok(number),
            _ => Err(self.bad(
                Text::new("invalid number", "数值无效"),
                say!("Expected an integer from {minimum} to {maximum}", "应为 {minimum} 到 {maximum} 的整数"),
            )),
        }
    }

    /// Parses an instant or a duration with its unit. Its error says how to fix it.
    pub fn time<T: std::str::FromStr<Err: Into<Text>>>(self) -> Read<T> {
        self.text.parse().map_err(|why: T::Err| self.bad(Text::new("invalid time", "时间无效"), why.into()))
    }
}

/// The candidate with the smallest edit distance. Long input is truncated to bound the work.
pub fn nearest<'c>(text: &str, candidates: impl IntoIterator<Item = &'c str>) -> Option<&'c str> {
    const COMPARED_MAX: usize = 48;
    let text: String = text.chars().take(COMPARED_MAX).collect();
    candidates.into_iter().min_by_key(|candidate| strsim::levenshtein(&text, candidate))
}

/// Whether `text` is a plausible typo of `candidate`.
pub fn is_near(text: &str, candidate: &str) -> bool {
    const EDITS_MAX: usize = 2;
    text.len() <= 2 * candidate.len()
        && (1..=EDITS_MAX.min(candidate.len() / 2)).contains(&strsim::levenshtein(text, candidate))
}

/// Lists up to twelve candidates for an error message.
pub fn listed<'c>(candidates: impl IntoIterator<Item = &'c str>) -> Text {
    const LISTED_MAX: usize = 12;
    let mut candidates = candidates.into_iter();
    let mut list: Vec<&str> = candidates.by_ref().take(LISTED_MAX).collect();
    list.extend(candidates.next().map(|_| "…"));
    Text { en: list.join(", ").into(), zh: list.join("、").into() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn splitting_preserves_positions() {
        let whole = InputSlice::of("drop=c:vote:p1");
        let (key, value) = whole.split('=').unwrap();
        assert_eq!((key.range(), value.range()), (0..4, 5..14));
        let ranges: Vec<_> = value.split_all(':').map(InputSlice::range).collect();
        assert_eq!(ranges, [5..6, 7..11, 12..14]);
        assert_eq!(value.split_last(':').unwrap().1.range(), 12..14);
    }

    #[test]
    fn numbers_must_be_unsigned_and_in_range() {
        assert_eq!(InputSlice::of("17").number(1, 17).ok(), Some(17));
        for invalid in ["", "+1", "-1", "18", "0", "1e3", "１", "99999999999999999999999"] {
            assert!(InputSlice::of(invalid).number(1, 17).is_err(), "{invalid}");
        }
    }

    #[test]
    fn nearest_minimises_edit_distance() {
        assert_eq!(nearest("comit", ["prepare", "commit", "abort"]), Some("commit"));
        assert_eq!(nearest(&"x".repeat(60_000), ["a", "b"]), Some("a"));
        assert_eq!(nearest("a", []), None);
    }

    #[test]
    fn a_long_part_is_truncated_in_the_error() {
        let long = "长".repeat(1_000);
        let bad = InputSlice::of(&long).bad(Text::same("x"), Text::same("y"));
        assert_eq!(bad.part.chars().count(), QUOTED_MAX + 1);
        assert_eq!(bad.range, 0..3_000);
    }
}
