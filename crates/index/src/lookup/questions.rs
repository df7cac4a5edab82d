//! Finds the follow-up questions, and those of the interview path, that ask what the query asks.
//!
//! A follow-up matches if it has half of the query's weight, its answer and its chapter's name have nearly all the
//! rest, and the query has two fifths of its words. Outside the best chapter, the query needs 70% of them. A stop of
//! the interview path needs less of the weight, and one with an answer of its own can also match by that answer alone.
//!
//! If the query asks why, or how, a question that asks the same gets a bonus. A chapter's name matches no question.

use super::evidence::Evidence;
use super::index::Index;
use super::passages::{Field, Kind};
use super::query::{Query, Terms, sum_over};
use super::tokens::{joined, keys};
use crate::subjects::Subject;
use faultline_sim::sorted::sort_by_key;

pub const QUESTIONS_MAX: usize = 2;

/// In percent of the query's weight: what the question, its answer and its chapter's name must have, and the question alone.
const ANSWERED_MIN: u32 = 85;
const ASKED_MIN: u32 = 50;
/// The same for a stop of the interview path, whose short answer has few of the words in which people ask.
const STOP_ANSWERED_MIN: u32 = 60;
const STOP_ASKED_MIN: u32 = 30;
/// In percent of the question's words: what the query must have, and outside the chapter that fits it best.
const SPELT_MIN: u32 = 40;
const SPELT_ELSEWHERE_MIN: u32 = 70;

/// "Why split a system?" and "Does splitting a system help?" share all other words.
const SAME_KIND_BONUS: u32 = 60;
const KINDS: [&[&str]; 2] = [&["why", "为什么", "为何", "为啥"], &["how", "怎么", "如何", "怎样"]];

fn kind_of(question: &str) -> Option<usize> {
    let question = question.to_lowercase();
    let words: Vec<&str> = question.split(' ').collect();
    KINDS
        .iter()
        .position(|kind| kind.iter().any(|it| if it.is_ascii() { words.contains(it) } else { question.contains(it) }))
}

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
        let paragraph = passage.paragraph.filter(|_| share(evidence[position].terms) >= STOP_ASKED_MIN)?;
        let [question, _] = passage.parts()?;

        let names = [&subject.name.en, &subject.name.zh].map(|it| spelling(it));
        let is_stop = matches!(paragraph.kind, Kind::Stop { .. });
        // No chapter has the answer of a stop that only leads to one.
        let has_own_answer = is_stop && !passage.repeats_chapter();
        let is_in_place = has_own_answer || best.is_some_and(|it| std::ptr::eq(it, subject));
        let (answered_min, asked_min) =
            if is_stop { (STOP_ANSWERED_MIN, STOP_ASKED_MIN) } else { (ANSWERED_MIN, ASKED_MIN) };
        let (asked, spelt) = [&question.en, &question.zh].map(|it| spelling(it)).into_iter().max_by_key(|it| it.1)?;
        let is_match = share(evidence[position].terms | names[0].0 | names[1].0) >= answered_min
            && share(asked) >= asked_min
            && spelt >= if is_in_place { SPELT_MIN } else { SPELT_ELSEWHERE_MIN };

        // So the words may all be in that answer.
        let is_in_answer = has_own_answer
            && best.is_none_or(|it| std::ptr::eq(it, subject))
            && query.countable().count_ones() > 1
            && share(evidence[position].terms) >= ANSWERED_MIN;

        // The words that say what kind of question it is are stop words, and so have not counted yet.
        let asks_alike = kind_of(&query.typed)
            .is_some_and(|kind| [&question.en, &question.zh].iter().any(|it| kind_of(it) == Some(kind)));
        (is_match || is_in_answer).then(|| share(asked) + spelt + if asks_alike { SAME_KIND_BONUS } else { 0 })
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
