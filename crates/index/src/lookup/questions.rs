//! Finds the follow-up questions, and those of the interview path, that ask what the query asks.

use super::evidence::Evidence;
use super::index::Index;
use super::passages::Field;
use super::query::{Query, Terms, sum_over};
use super::tokens::keys;
use faultline_sim::sorted::sort_by_key;

const QUESTIONS_MAX: usize = 2;

/// In percent of the query's weight: what the question, its answer and its chapter's name must have, and the question alone.
const ANSWERED_MIN: u32 = 85;
const ASKED_MIN: u32 = 50;
/// In percent of the question's words: what the query must have. A topic's name alone asks no particular question.
const SPELT_MIN: u32 = 40;

/// The indices of their passages, best first. `evidence` is by passage, and `rarities` by term.
pub fn rank(index: &Index, query: &Query, evidence: &[Evidence], rarities: &[u32]) -> Vec<usize> {
    let share = |terms: Terms| {
        100 * sum_over(terms & query.countable(), rarities) / sum_over(query.countable(), rarities).max(1)
    };
    let spelling = |text: &str| query.spelling(&index.tokens(&keys(text)), index);

    let score = |position: usize| {
        let passage = &index.passages[position];
        let Field::Chapter(subject) = passage.field else { return None };
        let [question, _] = passage.paragraph.filter(|_| share(evidence[position].terms) >= ASKED_MIN)?.parts()?;

        let names = [&subject.name.en, &subject.name.zh].map(|it| spelling(it));
        let is_only_name = names.iter().any(|(terms, spelt)| *spelt == 100 && query.countable() & !terms == 0);
        let (asked, spelt) = [&question.en, &question.zh].map(|it| spelling(it)).into_iter().max_by_key(|it| it.1)?;
        let is_match = share(evidence[position].terms | names[0].0 | names[1].0) >= ANSWERED_MIN
            && share(asked) >= ASKED_MIN
            && spelt >= SPELT_MIN
            && !is_only_name;
        is_match.then(|| share(asked) + spelt)
    };

    let mut scored: Vec<(u32, usize)> = (0..evidence.len()).filter_map(|at| Some((score(at)?, at))).collect();
    sort_by_key(&mut scored, |(score, _)| u32::MAX - score);
    scored.into_iter().take(QUESTIONS_MAX).map(|(_, position)| position).collect()
}
