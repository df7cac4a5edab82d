//! Full-text search over the catalogue, in English and Chinese.
//!
//! `tokens` splits and stems text, `passages` lists what is indexed, `index` is the inverted index, `query` turns what was
//! typed into terms, `rank` orders the scenarios, and `excerpt` shows why one matched.

mod excerpt;
mod index;
mod passages;
mod query;
mod rank;
mod tokens;
mod vocabulary;

pub use excerpt::Excerpt;
pub use passages::Field;

use crate::subjects::{Subject, subject_of};
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_text::{Language, Text, say};
use index::Index;
use query::Query;

/// A catalogue, indexed for search.
pub struct Lookup {
    index: Index,
}

/// The results of a search.
pub struct Results<'a> {
    pub coverage: Coverage,
    /// The scenarios that match every word, best first.
    pub matches: Vec<Hit>,
    /// A few scenarios that are only related, best first.
    pub related: Vec<Hit>,
    index: &'a Index,
    query: Query,
}

/// How well the catalogue covers a query.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Coverage {
    /// A match has the words next to each other.
    Exact,
    /// The matches have all words, but in separate places, where they may mean something else.
    Scattered,
    /// This word does not occur; the matches have a completion of it, or a similar spelling.
    Corrected(String),
    /// No scenario has all words, although each of them occurs.
    Partial,
    /// These words do not occur.
    Missing(Vec<String>),
    /// This subject is known not to be modelled.
    Uncovered(String),
}

/// A scenario in the results.
pub struct Hit {
    pub listed: Listed,
    /// The indices of the passages that explain it, most relevant first.
    reasons: Vec<usize>,
}

/// Where a scenario matched.
pub struct Reason {
    pub field: Field,
    pub excerpt: Excerpt,
}

impl Lookup {
    pub fn of(catalogue: Catalogue) -> Lookup {
        Lookup { index: Index::of(catalogue) }
    }

    /// Searches for what a user typed. A query without letters or digits finds nothing.
    pub fn search(&self, typed: &str) -> Results<'_> {
        rank::rank(&self.index, Query::parse(typed, &self.index))
    }

    /// The matches of [`Lookup::search`], followed by the related scenarios.
    pub fn find(&self, typed: &str) -> Vec<Listed> {
        let Results { matches, related, .. } = self.search(typed);
        matches.iter().chain(&related).map(|hit| hit.listed).collect()
    }
}

impl Results<'_> {
    /// The sentence above the results.
    pub fn summary(&self) -> Text {
        let (typed, count) = (&self.query.typed, self.matches.len());
        let sentence = match &self.coverage {
            Coverage::Exact if count == 1 => Text::new("1 scenario matches.", "找到 1 个场景。"),
            Coverage::Exact => say!("{count} scenarios match.", "找到 {count} 个场景。"),
            Coverage::Scattered => say!(
                "No exact match for “{typed}”. These scenarios contain all of the words, but not as a phrase:",
                "没有与“{typed}”完全匹配的场景。以下场景包含所有搜索词，但这些词分散在不同位置："
            ),
            Coverage::Corrected(word) => say!(
                "No exact match for “{word}”. These scenarios contain a similar word:",
                "没有与“{word}”完全匹配的场景。以下场景包含拼写相近的词："
            ),
            Coverage::Partial => {
                say!("No scenario matches all the words in “{typed}”.", "没有场景包含“{typed}”中的所有词。")
            }
            Coverage::Missing(words) => {
                let (en, zh) = (words.join("” or “"), words.join("”或“"));
                say!("No scenario mentions “{en}”.", "没有场景提到“{zh}”。")
            }
            Coverage::Uncovered(name) => say!("No scenario covers “{name}”.", "没有专门讲“{name}”的场景。"),
        };
        match (count, self.related.len()) {
            (0, 1) => say!("{sentence} The closest is:", "{}最接近的是：", sentence.zh),
            (0, 2..) => say!("{sentence} Closest matches:", "{}最接近的是：", sentence.zh),
            _ => sentence,
        }
    }

    /// Why a scenario was found. An excerpt is in the other language if only that one has the words.
    pub fn reasons(&self, hit: &Hit, language: Language) -> Vec<Reason> {
        let reason = |passage: &usize| {
            let passage = &self.index.passages[*passage];
            Reason { field: passage.field, excerpt: Excerpt::of(passage, language, &self.query, self.index) }
        };
        hit.reasons.iter().map(reason).collect()
    }

    /// The subject to read about a hit: that of the chapter that matched, or else the scenario's own.
    pub fn subject(&self, hit: &Hit) -> Option<&'static Subject> {
        match hit.reasons.first().map(|passage| self.index.passages[*passage].field) {
            Some(Field::Chapter(subject)) => Some(subject),
            _ => subject_of(hit.listed.entry.id).map(|(_, subject)| subject),
        }
    }
}
