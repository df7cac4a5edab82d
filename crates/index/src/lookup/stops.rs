//! Finds the stop of the interview path that a query leads to, although it does not ask the stop's question.
//!
//! A query that names two alternatives leads to the stop that compares them: its table has both, or it is the overview of
//! their group. Any other leads to the stop of the chapter that it is about.

use super::chapters::Ranked;
use super::index::Index;
use super::passages::{Field, Kind, Passage};
use super::query::{Query, Terms};
use super::questions::QUESTIONS_MAX;
use super::tokens::keys;
use crate::subjects::Subject;

/// In percent: how much of an alternative's name the query must have. "Redis" names the Redis lock.
const SPELT_MIN: u32 = 50;
/// In percent of the query's weight: what a chapter's title must have for the query to be just its name.
const NAMED_MIN: u32 = 70;

/// The passage of a stop that compares what the query names, and the terms that name it.
pub fn comparing(index: &Index, query: &Query) -> Option<(usize, Terms)> {
    // Terms with no "or" and no space between them are one name, such as TCC事务.
    let is_one_word =
        query.terms.iter().filter(|term| term.is_required).map(|term| &*term.typed).collect::<String>() == query.typed;
    if is_one_word && !query.asks_to_compare() {
        return None;
    }

    index.passages.iter().enumerate().find_map(|(position, passage)| {
        let Kind::Stop { alternatives, .. } = passage.paragraph?.kind else { return None };
        let Field::Chapter(subject) = passage.field else { return None };

        let rows: Vec<_> = alternatives.iter().map(|names| names.map(keys)).collect();
        let in_table = naming_two(rows.iter().map(|names| &names[..]), query, index);
        let members = index.documents.compared_by(subject).filter(|_| passage.repeats_chapter());
        let terms = in_table.or_else(|| naming_two(members.map(|member| &member.titles[..]), query, index))?;
        Some((position, terms))
    })
}

/// The terms that each name only one of the alternatives, if they name at least two. An alternative has several names.
fn naming_two<'a>(
    alternatives: impl Iterator<Item = &'a [Vec<String>]>,
    query: &Query,
    index: &Index,
) -> Option<Terms> {
    let mut spellings = Vec::new();
    for names in alternatives {
        let mut mentioned = 0;
        let mut named = 0;
        for name in names {
            let (terms, share) = query.spelling(&index.tokens(name), index);
            mentioned |= terms;
            named |= if share >= SPELT_MIN { terms } else { 0 };
        }
        spellings.push((mentioned, named & query.countable()));
    }

    let mut once: Terms = 0;
    let mut repeated = 0;
    for (mentioned, _) in &spellings {
        repeated |= once & mentioned;
        once |= mentioned;
    }
    let own: Vec<Terms> = spellings.iter().map(|(_, named)| named & !repeated).filter(|terms| *terms != 0).collect();
    (own.len() >= 2).then(|| own.iter().fold(0, |all, terms| all | terms))
}

/// Adds the stop of the chapter that the query names, before the `questions`, or else that of its best chapter after them.
pub fn add_topic(questions: &mut Vec<usize>, chapters: &[Ranked], index: &Index) {
    let named = chapters.iter().rev().filter(|it| it.title_share >= NAMED_MIN).max_by_key(|it| it.title_share);
    let Some(topic) = named.or(chapters.first()) else { return };
    let Some(stop) = of_subject(index, topic.subject) else { return };

    // Another topic's stop can be worded alike: "How do you keep X and the database consistent?"
    let outranks = questions.first().is_some_and(|first| index.passages[*first].repeats_chapter());
    if named.is_some() || outranks {
        questions.retain(|it| *it != stop);
        questions.insert(0, stop);
    }
    add(questions, stop);
}

/// It takes the last place, if there is none left.
pub fn add(questions: &mut Vec<usize>, stop: usize) {
    questions.truncate(QUESTIONS_MAX);
    if !questions.contains(&stop) {
        questions.truncate(QUESTIONS_MAX - 1);
        questions.push(stop);
    }
}

/// The passage of a subject's own stop.
fn of_subject(index: &Index, subject: &Subject) -> Option<usize> {
    let is_own = |passage: &Passage| matches!(passage.field, Field::Chapter(own) if std::ptr::eq(own, subject));
    index.passages.iter().position(|passage| passage.repeats_chapter() && is_own(passage))
}
