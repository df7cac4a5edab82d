//! The chapters to read for a query: first those whose title it matches, then those of the best scenarios.

use super::Hit;
use super::index::Index;
use super::passages::Field;
use super::query::{Query, Terms};
use super::tokens::keys;
use crate::subjects::{Group, SUBJECTS, Subject, subject_of};
use faultline_sim::sorted::sort_by_key;
use faultline_text::Text;

const CHAPTERS_MAX: usize = 3;
/// So many of the best matches bring their chapters along.
const BEST: usize = 3;
/// So many of the best matches can confirm a title that is only a part of the query.
const CONFIRMING: usize = 8;

/// How a title matches the query. The best comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    Same,
    /// The title has every term, and more.
    Longer,
    /// The query has the whole title, and so many other terms.
    Shorter(u32),
}

pub fn chapters(index: &Index, query: &Query, matches: &[Hit]) -> Vec<&'static Subject> {
    let of_hits: Vec<&Subject> = matches.iter().filter_map(|hit| index.subject_of(hit)).collect();
    let rank = |subject: &Subject| of_hits.iter().position(|other| std::ptr::eq(*other, subject));
    let is_keyword = index.keyword(&query.typed).is_some();
    let mut titled = Vec::new();
    for Group { title, subjects } in SUBJECTS {
        for subject in *subjects {
            // A keyword means what its topic says: "order timeout" is not about "Ordering".
            let own = fit(index, query, &subject.name).filter(|fit| *fit <= Fit::Longer || !is_keyword);
            let own = own.map(|fit| (fit, rank(subject)));
            // A chapter that compares the protocols of its group also goes by the group's title.
            let compares = subject.protocol.is_none() && subject.comparison.is_some();
            let of_group = compares.then(|| Some((fit(index, query, title)?, subjects.iter().filter_map(rank).min())));
            for (fit, rank) in own.into_iter().chain(of_group.flatten()) {
                // "Sessions" is not the chapter for "zookeeper session".
                if fit <= Fit::Longer || rank.is_some_and(|rank| rank < CONFIRMING) {
                    titled.push((fit, rank.unwrap_or(usize::MAX), subject));
                }
            }
        }
    }
    sort_by_key(&mut titled, |(fit, rank, _)| (*fit, *rank));
    let mut chapters: Vec<&Subject> = Vec::new();
    for subject in titled.iter().map(|(.., subject)| *subject).chain(of_hits.iter().copied().take(BEST)) {
        if subject.chapter().is_some() && !chapters.iter().any(|other| std::ptr::eq(*other, subject)) {
            chapters.push(subject);
        }
    }
    chapters.truncate(CHAPTERS_MAX);
    chapters
}

/// The better fit of a title's two languages.
fn fit(index: &Index, query: &Query, title: &Text) -> Option<Fit> {
    let required = query.select(|term| term.is_required);
    let fit = |title: &str| {
        let sequence = index.tokens(&keys(title));
        let located = query.locate(&sequence);
        let missing = required & !located.iter().fold(0, |all: Terms, terms| all | terms);
        let is_typed =
            located.iter().zip(&sequence).all(|(terms, token)| terms & required != 0 || index.is_stop(*token));
        match (missing, is_typed) {
            _ if missing == required => None,
            (0, true) => Some(Fit::Same),
            (0, false) => Some(Fit::Longer),
            (_, true) => Some(Fit::Shorter(missing.count_ones())),
            (_, false) => None,
        }
    };
    [&title.en, &title.zh].into_iter().filter_map(|title| fit(title)).min()
}

impl Index {
    /// The subject to read about a hit: that of the chapter that matched, or else the scenario's own.
    pub(super) fn subject_of(&self, hit: &Hit) -> Option<&'static Subject> {
        match hit.reasons.first().map(|passage| self.passages[*passage].field) {
            Some(Field::Chapter(subject)) => Some(subject),
            _ => subject_of(hit.listed.entry.id).map(|(_, subject)| subject),
        }
    }
}
