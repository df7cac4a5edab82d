//! The part of a passage that shows why it matched.

use super::index::Index;
use super::query::{Query, Terms};
use super::tokens::tokenize;
use faultline_text::HAN;
use std::ops::Range;

/// How many tokens an excerpt has before its first match, and in all. Chinese has twice as many: a token is one character.
const BEFORE: usize = 6;
const LENGTH: usize = 22;

/// A piece of text with its matching words marked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Excerpt {
    pub text: String,
    /// Byte ranges, in order and without overlap.
    pub marks: Vec<Range<usize>>,
}

/// How much of a text is quoted.
#[derive(Clone, Copy)]
pub(super) enum Extent {
    Whole,
    AroundMatches,
}

/// How many of the `wanted` terms some tokens have.
fn count(tokens: &[Terms], wanted: Terms) -> u32 {
    (tokens.iter().fold(0, |all, terms| all | terms) & wanted).count_ones()
}

impl Excerpt {
    pub(super) fn of(text: &str, extent: Extent, query: &Query, index: &Index) -> Excerpt {
        let mut ranges = Vec::new();
        let mut sequence = Vec::new();
        tokenize(text, |range, key| {
            ranges.push(range);
            sequence.push(index.token(key));
        });
        let terms = query.locate(&sequence);
        let required = query.select(|term| term.is_required);
        // The parts of a compound are marked only where the compound itself is absent.
        let wanted = if count(&terms, required) > 0 { required } else { Terms::MAX };

        let scale = if text.contains(|character| HAN.contains(&character)) { 2 } else { 1 };
        let window = |first: usize| {
            let start = first.saturating_sub(scale * BEFORE).min(terms.len().saturating_sub(scale * LENGTH));
            start..terms.len().min(start + scale * LENGTH)
        };
        let windows = (0..terms.len()).filter(|token| terms[*token] & wanted != 0).map(window);
        let shown = match extent {
            Extent::Whole => 0..terms.len(),
            Extent::AroundMatches => {
                windows.rev().max_by_key(|it| count(&terms[it.clone()], wanted)).unwrap_or_else(|| window(0))
            }
        };
        let (start, before) = if shown.start == 0 { (0, "") } else { (ranges[shown.start].start, "…") };
        let (end, after) = if shown.end == terms.len() { (text.len(), "") } else { (ranges[shown.end - 1].end, "…") };

        let mut marks: Vec<Range<usize>> = Vec::new();
        for token in shown.filter(|token| terms[*token] & wanted != 0) {
            let range = ranges[token].start - start + before.len()..ranges[token].end - start + before.len();
            match marks.last_mut() {
                Some(last) if range.start - last.end <= 1 => last.end = range.end,
                _ => marks.push(range),
            }
        }
        Excerpt { text: format!("{before}{}{after}", &text[start..end]), marks }
    }

    /// The text in pieces, each with whether it is marked.
    pub fn spans(&self) -> Vec<(&str, bool)> {
        let mut spans = Vec::new();
        let mut from = 0;
        for mark in &self.marks {
            spans.extend([(&self.text[from..mark.start], false), (&self.text[mark.clone()], true)]);
            from = mark.end;
        }
        spans.push((&self.text[from..], false));
        spans
    }
}
