//! Ranks the chapters for a query with BM25F, so that no word is required and the informative ones decide.
//!
//! A chapter is ranked by its own text and that of its scenarios. Phrases, keywords and titles count extra, and an
//! overview chapter also goes by its group's title. A query whose words are mostly foreign to every chapter gets only
//! the closest ones, unless it has a distinctive title or keyword.

use super::Hit;
use super::documents::Document;
use super::evidence::{Evidence, has_phrase};
use super::index::Index;
use super::passages::Field;
use super::query::{Query, Terms, sum_over};
use super::tokens::joined;
use crate::subjects::{Subject, subject_of};
use faultline_sim::sorted::sort_by_key;

const CHAPTERS_MAX: usize = 3;

// What a term adds in a phrase, a keyword and a title. Its frequency alone is worth up to 100.
const PAIR_WEIGHT: u32 = 50;
const KEYWORD_WEIGHT: u32 = 50;
const TITLE_WEIGHT: u32 = 80;

/// A query is off topic unless its terms score this much on average in some document. Unknown words weigh most.
const SCORE_MIN: u32 = 27;
/// A title or a keyword that is this rare finds its chapter among any other words.
const NAME_RARITY_MIN: u32 = 14;
/// A chapter is about a query only if it has this share of its weight, in percent.
const COVERED_MIN: u32 = 80;
/// A chapter needs this share of the best score, in percent.
const SHARE_MIN: u32 = 40;

/// The inverse document frequency, in quarters of a bit. Most subjects mention most words somewhere, so each counts only
/// by its frequency.
fn rarity(frequencies: &[u32]) -> u32 {
    // The factor of 16 keeps the fraction; the fourth power turns it into 16 bits.
    let ratio = 100 * 16 * frequencies.len() as u64 / u64::from(100 + frequencies.iter().sum::<u32>());
    ratio.pow(4).max(1).ilog2().saturating_sub(16).max(1)
}

/// A subject, and how well it answers the query.
pub struct Ranked {
    pub subject: &'static Subject,
    /// The query has one of its titles in full.
    pub has_title: bool,
    /// The largest share of the query's weight that such a title has, in percent.
    pub title_share: u32,
    /// Its titles, its keywords and its text have the words that matter in the query, and one of the first two has some.
    pub is_about_query: bool,
    /// The terms that it has anywhere.
    terms: Terms,
    /// The rarity of the rarest title or keyword that the query has in full.
    name_rarity: u32,
    score: u32,
}

/// The chapters to read, best first, and those that come closest in case there is none. `evidence` is by passage.
pub fn rank(index: &Index, query: &Query, evidence: &[Evidence]) -> (Vec<Ranked>, Vec<&'static Subject>) {
    let unscored = |document: &Document| Ranked {
        subject: document.subject,
        has_title: false,
        title_share: 0,
        is_about_query: false,
        terms: 0,
        name_rarity: 0,
        score: 0,
    };
    let ranked = index.documents.all.iter().map(unscored).collect();
    let mut scorer = Scorer { index, query, evidence, rarities: Vec::new(), ranked };
    scorer.add_terms();
    scorer.add_pairs();
    if query.is_only_stop_words {
        // They mean something only in a name, such as "Seata AT".
        scorer.ranked.iter_mut().for_each(|it| it.score = 0);
    }
    scorer.add_keywords();
    scorer.add_titles();

    let total = scorer.weigh(query.countable()).max(1);
    let mut ranked = scorer.ranked;
    for it in &mut ranked {
        let found = sum_over(it.terms & query.countable(), &scorer.rarities);
        it.is_about_query = it.name_rarity > 0 && 100 * found >= COVERED_MIN * total;
    }
    let best = ranked.iter().map(|it| it.score).max().unwrap_or(0);
    let is_on_topic = best >= SCORE_MIN * total;
    ranked.retain(|it| 100 * it.score >= SHARE_MIN * best && it.subject.chapter().is_some());

    let typed = joined(&query.typed);
    let is_typed = |Subject { name, .. }: &Subject| joined(&name.en) == typed || joined(&name.zh) == typed;
    sort_by_key(&mut ranked, |it| (!is_typed(it.subject), u32::MAX - it.score));
    let closest = ranked.iter().filter(|it| it.score > 0).map(|it| it.subject).take(CHAPTERS_MAX).collect();

    ranked.retain(|it| is_on_topic || it.name_rarity >= NAME_RARITY_MIN);
    ranked.truncate(CHAPTERS_MAX);
    (ranked, closest)
}

struct Scorer<'a> {
    index: &'a Index,
    query: &'a Query,
    evidence: &'a [Evidence],
    /// By term.
    rarities: Vec<u32>,
    /// By document.
    ranked: Vec<Ranked>,
}

impl Scorer<'_> {
    fn weigh(&self, terms: Terms) -> u32 {
        sum_over(terms, &self.rarities)
    }

    /// The passages that have all of these terms.
    fn having(&self, terms: Terms) -> impl Iterator<Item = usize> {
        (0..self.evidence.len()).filter(move |passage| self.evidence[*passage].terms & terms == terms)
    }

    fn add(&mut self, values: &[u32], factor: u32) {
        for (ranked, value) in self.ranked.iter_mut().zip(values) {
            ranked.score += value * factor;
        }
    }

    fn add_terms(&mut self) {
        for term in 0..self.query.terms.len() {
            let frequencies = self.index.documents.frequencies(&self.index.passages, self.having(1 << term));
            let rarity = rarity(&frequencies);
            self.add(&frequencies, rarity);
            for (ranked, frequency) in self.ranked.iter_mut().zip(&frequencies) {
                ranked.terms |= Terms::from(*frequency > 0) << term;
            }
            self.rarities.push(rarity);
        }
    }

    /// Neighbouring terms count again where they are a phrase: "read committed" says more than its words.
    fn add_pairs(&mut self) {
        for second in 1..self.query.terms.len() {
            let pair = 0b11 << (second - 1);
            let passages = self.having(pair).filter(|passage| has_phrase(self.index, self.query, *passage, pair));
            let frequencies = self.index.documents.frequencies(&self.index.passages, passages);
            self.add(&frequencies, rarity(&frequencies) * PAIR_WEIGHT / 100);
        }
    }

    /// Terms count again if they spell a whole keyword or ID, most for the first subject that it leads to.
    fn add_keywords(&mut self) {
        let mut bonuses = vec![0; self.ranked.len()];
        for (passage, evidence) in self.evidence.iter().enumerate().filter(|(_, it)| it.is_named) {
            let rarity = self.weigh(evidence.terms);
            for (document, place) in self.index.documents.of_passage[passage].iter().zip(1..) {
                let ranked = &mut self.ranked[*document];
                ranked.name_rarity = ranked.name_rarity.max(rarity);
                bonuses[*document] = bonuses[*document].max(KEYWORD_WEIGHT * rarity / place);
            }
        }
        self.add(&bonuses, 1);
    }

    /// Terms count again in a title, by how much of it they spell.
    fn add_titles(&mut self) {
        let total = self.weigh(self.query.countable()).max(1);
        for (position, document) in self.index.documents.all.iter().enumerate() {
            let mut bonus = 0;
            for title in &document.titles {
                let (terms, share) = self.query.spelling(&self.index.tokens(title), self.index);
                let rarity = self.weigh(terms);
                bonus = bonus.max(TITLE_WEIGHT * rarity * share / 100);
                if share == 100 {
                    let ranked = &mut self.ranked[position];
                    ranked.has_title = true;
                    ranked.title_share = ranked.title_share.max(100 * rarity / total);
                    ranked.name_rarity = ranked.name_rarity.max(rarity);
                }
            }
            self.ranked[position].score += bonus;
        }
    }
}

impl Index {
    /// The subject to read about a hit: that of the chapter that matched, or else the scenario's own.
    pub(super) fn subject_of(&self, hit: &Hit) -> Option<&'static Subject> {
        match hit.reasons.first().map(|passage| self.passages[*passage].field) {
            Some(Field::Chapter(subject)) => Some(subject),
            _ => subject_of(hit.id).map(|(_, subject)| subject),
        }
    }
}
