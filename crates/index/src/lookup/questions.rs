//! Finds the follow-up questions, and those of the interview path, that ask what the query asks.

use super::evidence::Evidence;
use super::index::Index;
use super::passages::{Field, Kind};
use super::query::{Query, Terms, sum_over};
use super::tokens::{joined, keys};
use crate::subjects::Subject;
use faultline_sim::sorted::sort_by_key;

const QUESTIONS_MAX: usize = 2;

/// In percent of the query's weight: what the question, its answer and its chapter's name must have, and the question alone.
const ANSWERED_MIN: u32 = 85;
const ASKED_MIN: u32 = 50;
/// In percent of the question's words: what the query must have, and outside the chapter that fits it best.
const SPELT_MIN: u32 = 40;
const SPELT_ELSEWHERE_MIN: u32 = 70;

/// The indices of their passages, best first. `evidence` is by passage, and `rarities` by term. `best` is the first chapter.
pub fn rank(
    index: &Index,
    query: &Query,
    evidence: &[Evidence],
    rarities: &[u32],
    best: Option<&Subject>,
) -> Vec<usize> {
    // A chapter's name asks no particular question.
    let typed = joined(&query.typed);
    if best.is_some_and(|Subject { name, .. }| joined(&name.en) == typed || joined(&name.zh) == typed) {
        return Vec::new();
    }

    let share = |terms: Terms| {
        100 * sum_over(terms & query.countable(), rarities) / sum_over(query.countable(), rarities).max(1)
    };
    let spelling = |text: &str| query.spelling(&index.tokens(&without_stop_words(keys(text), index)), index);

    let score = |position: usize| {
        let passage = &index.passages[position];
        let Field::Chapter(subject) = passage.field else { return None };
        let paragraph = passage.paragraph.filter(|_| share(evidence[position].terms) >= ASKED_MIN)?;
        let [question, _] = paragraph.parts()?;

        let names = [&subject.name.en, &subject.name.zh].map(|it| spelling(it));
        let is_in_place = matches!(paragraph.kind, Kind::Stop(_)) || best.is_some_and(|it| std::ptr::eq(it, subject));
        let (asked, spelt) = [&question.en, &question.zh].map(|it| spelling(it)).into_iter().max_by_key(|it| it.1)?;
        let is_match = share(evidence[position].terms | names[0].0 | names[1].0) >= ANSWERED_MIN
            && share(asked) >= ASKED_MIN
            && spelt >= if is_in_place { SPELT_MIN } else { SPELT_ELSEWHERE_MIN };
        is_match.then(|| share(asked) + spelt)
    };

    let mut scored: Vec<(u32, usize)> = (0..evidence.len()).filter_map(|at| Some((score(at)?, at))).collect();
    sort_by_key(&mut scored, |(score, _)| u32::MAX - score);
    scored.into_iter().take(QUESTIONS_MAX).map(|(_, position)| position).collect()
}

/// Also without those of several characters, such as 为什么.
fn without_stop_words(mut keys: Vec<String>, index: &Index) -> Vec<String> {
    for word in index.stop_words.iter().filter(|word| word.keys.len() > 1) {
        while let Some(start) = keys.windows(word.keys.len()).position(|window| window == word.keys) {
            keys.drain(start..start + word.keys.len());
        }
    }
    keys
}
