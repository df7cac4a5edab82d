//! The references that defaults, properties and verdicts cite, with their URLs.

pub use faultline_specs::sources::Reference;

/// Every reference, by its kind and its first name.
pub fn all() -> impl Iterator<Item = &'static Reference> {
    faultline_catalogue::content::references().iter()
}

/// A span of text, and the reference that it cites, if any.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextSpan<'a> {
    pub text: &'a str,
    pub reference: Option<&'static Reference>,
}

/// Splits a text at its citations. The longest match wins.
pub fn spans(text: &str) -> Vec<TextSpan<'_>> {
    let mut spans = Vec::new();
    let mut rest = text;
    while let Some((start, name, reference)) = first(rest) {
        let (before, from) = rest.split_at(start);
        let (named, after) = from.split_at(name.len());
        spans.extend((!before.is_empty()).then_some(TextSpan { text: before, reference: None }));
        spans.push(TextSpan { text: named, reference: Some(reference) });
        rest = after;
    }
    spans.extend((!rest.is_empty()).then_some(TextSpan { text: rest, reference: None }));
    spans
}

/// The first citation in a text: its offset, name and reference.
fn first(text: &str) -> Option<(usize, &'static str, &'static Reference)> {
    let names = all().flat_map(|reference| reference.names.iter().map(move |name| (*name, reference)));
    let found = names.filter_map(|(name, reference)| Some((find_whole_word(text, name)?, name, reference)));
    found.min_by_key(|(start, name, _)| (*start, std::cmp::Reverse(name.len())))
}

/// The offset of the first whole-word match.
fn find_whole_word(text: &str, name: &str) -> Option<usize> {
    let is_word = |letter: Option<char>| letter.is_some_and(|letter| letter.is_ascii_alphanumeric());
    let begins = is_word(name.chars().next());
    let ends = is_word(name.chars().next_back());
    let has_letter_after = |start: usize| is_word(text[start + name.len()..].chars().next());
    let has_letter_before = |start: usize| is_word(text[..start].chars().next_back());
    let found = text.match_indices(name).map(|(start, _)| start);
    { found }.find(|start| !(begins && has_letter_before(*start) || ends && has_letter_after(*start)))
}
