//! Full-text search over the catalogue, in English and Chinese. It compares words, not meanings, so a paraphrase can
//! miss. `tests/catalogue/queries/` has the test questions.
//!
//! An [`Indexer`] builds a [`Lookup`] from a [`Corpus`], and [`Lookup::search`] gives the [`Results`] for a query. The index has IDs,
//! questions, answers, keywords, protocol summaries, messages, properties, protocol-specific faults, and settings with
//! their choices and sources. Of each chapter it has the title, the introduction, the fix, the answer and the follow-up
//! questions. `collect` lists these texts, and `index` is the inverted index.
//!
//! `camelCase`, dots, hyphens and underscores separate words, and English is stemmed (`tokens`). A query's Chinese is
//! segmented by frequency in the catalogue (`query`). `vocabulary` lists stop words and synonyms.
//!
//! The results have three parts, in this order:
//!
//! 1. At most two *questions* that ask what the query asks (`questions`), compare what it names, or are about its topic (`stops`).
//! 2. At most three *chapters*, with their thirty-second answers (`chapters`, over the subjects' `documents`).
//! 3. The *scenarios* (`rank`), under a summary that states their [`Coverage`]. Each has an `excerpt` that says where
//!    it matched. Only the reader's language is quoted; on the command line, that is the language of the query.
//!
//! The command line searches both languages. The page loads and searches those of [`languages_for`].
//!
//! The results begin with "Closest topics" ([`Results::admission`]) unless one of them is sure to answer the query.
//! That takes a matching question, a scenario that has the query as a phrase or with a corrected word, or a chapter
//! that the query names and that has most of its words.

mod chapters;
mod collect;
mod corpus;
mod documents;
mod evidence;
mod excerpt;
mod index;
mod passages;
mod query;
mod questions;
mod rank;
mod stops;
mod tokens;
mod vocabulary;

pub use collect::corpus;
pub use corpus::{Corpus, languages_for};
pub use excerpt::Excerpt;
pub use passages::Field;

use crate::subjects::{Subject, numbered};
use excerpt::Extent;
use faultline_text::{HAN, Language, Text, say};
use index::Index;
use passages::{Kind, Passage};
use query::Query;
use std::ops::ControlFlow;

/// How many passages one [`Indexer::step`] adds: a few milliseconds of work in a browser.
const STEP_PASSAGES: usize = 200;

/// The ID of a chapter's thirty-second answer on its page.
pub const ANSWER_ANCHOR: &str = "answer";

/// Likewise of a follow-up question, by its number from 1.
pub fn follow_up_anchor(number: usize) -> String {
    format!("follow-up-{number}")
}

/// A catalogue, indexed for search.
pub struct Lookup {
    index: Index,
}

/// A [`Lookup`] in the making. It advances in steps, so that it does not block the UI thread.
pub struct Indexer {
    index: Index,
    pending: std::vec::IntoIter<Passage>,
}

/// The results of a search.
pub struct Results<'a> {
    pub coverage: Coverage,
    /// The scenarios that match every word, best first.
    pub matches: Vec<Hit>,
    /// A few scenarios that are only related, best first.
    pub related: Vec<Hit>,
    chapters: Vec<&'static Subject>,
    closest: Vec<&'static Subject>,
    /// The indices of passages.
    questions: Vec<usize>,
    comparing: Option<usize>,
    is_answered: bool,
    index: &'a Index,
    query: Query,
}

/// How well the catalogue covers a query.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Coverage {
    /// A match has the words next to each other, apart from those that name its protocol or a keyword.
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
    pub id: &'static str,
    pub question: Text,
    /// The indices of the passages that explain it, most relevant first.
    reasons: Vec<usize>,
}

/// Where a scenario matched.
pub struct Reason {
    pub field: Field,
    pub excerpt: Excerpt,
}

/// A chapter in the results.
pub struct Chapter {
    pub subject: &'static Subject,
    pub title: Excerpt,
    /// Its whole thirty-second answer.
    pub answer: Excerpt,
}

/// A follow-up question, or one of the interview path, in the results.
#[non_exhaustive]
pub struct Question {
    pub subject: &'static Subject,
    /// The ID of its stop on the interview path, if it is not in the subject's chapter.
    pub stop: Option<&'static str>,
    /// The ID of its answer on the chapter's page.
    pub anchor: String,
    pub question: Excerpt,
    pub answer: Excerpt,
}

/// The language in which something is written: Chinese if it has a Chinese character.
pub fn language_of(text: &str) -> Language {
    if text.contains(|character| HAN.contains(&character)) { Language::SimplifiedChinese } else { Language::English }
}

impl Indexer {
    pub fn new(Corpus { scenarios, passages }: Corpus) -> Indexer {
        let own = scenarios.iter().enumerate().flat_map(|(position, entry)| entry.passages(position));
        let pending = Vec::from_iter(own.chain(passages)).into_iter();
        Indexer { index: Index::new(scenarios), pending }
    }

    pub fn step(mut self) -> ControlFlow<Lookup, Indexer> {
        for _ in 0..STEP_PASSAGES {
            let Some(passage) = self.pending.next() else { return ControlFlow::Break(Lookup { index: self.index }) };
            self.index.add(passage);
        }
        ControlFlow::Continue(self)
    }
}

impl Lookup {
    pub fn of(corpus: Corpus) -> Lookup {
        let Indexer { mut index, pending } = Indexer::new(corpus);
        pending.for_each(|passage| index.add(passage));
        Lookup { index }
    }

    /// Searches for what a user typed. A query without letters or digits finds nothing.
    pub fn search(&self, typed: &str) -> Results<'_> {
        rank::rank(&self.index, Query::parse(typed, &self.index))
    }

    /// The IDs of the matches of [`Lookup::search`], followed by the related scenarios.
    pub fn find(&self, typed: &str) -> Vec<&'static str> {
        let Results { matches, related, .. } = self.search(typed);
        matches.iter().chain(&related).map(|hit| hit.id).collect()
    }
}

impl Results<'_> {
    /// The sentence above the results.
    pub fn summary(&self) -> Text {
        let typed = &self.query.typed;
        let count = self.matches.len();
        let sentence = match &self.coverage {
            Coverage::Exact if count == 1 => Text::new("1 scenario matches.", "找到 1 个场景。"),
            Coverage::Exact => say!("{count} scenarios match.", "找到 {count} 个场景。"),
            Coverage::Scattered => Text::new(
                "These scenarios contain all of the words, but not as a phrase:",
                "以下场景包含所有搜索词，但这些词分散在不同位置：",
            ),
            Coverage::Corrected(word) => say!(
                "No exact match for “{word}”. These scenarios contain a similar word:",
                "没有与“{word}”完全匹配的场景。以下场景包含拼写相近的词："
            ),
            Coverage::Partial => {
                say!("No scenario matches all the words in “{typed}”.", "没有场景包含“{typed}”中的所有词。")
            }
            Coverage::Missing(words) => {
                let en = words.join("” or “");
                let zh = words.join("”或“");
                say!("No scenario mentions “{en}”.", "没有场景提到“{zh}”。")
            }
            Coverage::Uncovered(name) => say!("No scenario covers “{name}”.", "没有专门讲“{name}”的场景。"),
        };
        match (count, self.related.len()) {
            (0, 1..) if matches!(self.coverage, Coverage::Missing(_)) => {
                say!("{sentence} These match only the other words:", "{}以下场景只包含其余的词：", sentence.zh)
            }
            (0, 1) => say!("{sentence} The closest is:", "{}最接近的是：", sentence.zh),
            (0, 2..) => say!("{sentence} Closest matches:", "{}最接近的是：", sentence.zh),
            _ => sentence,
        }
    }

    /// What to say before any chapter, unless one of the results is sure to answer the query.
    pub fn admission(&self) -> Option<Text> {
        let has_topics = !self.chapters.is_empty() || !self.closest.is_empty();
        (!self.is_answered && has_topics).then_some(Text::new("Closest topics:", "最相关的专题："))
    }

    /// The questions that ask what the query asks, best first.
    pub fn questions(&self, language: Language) -> Vec<Question> {
        let question = |position: &usize| {
            let passage = &self.index.passages[*position];
            let Passage { field: Field::Chapter(subject), paragraph: Some(paragraph), .. } = *passage else {
                return None;
            };
            let (stop, anchor) = match paragraph.kind {
                Kind::Stop { id, .. } => (Some(id), ANSWER_ANCHOR.to_owned()),
                Kind::FollowUp(number) => (None, follow_up_anchor(number)),
                Kind::Answer | Kind::Prose => return None,
            };
            let [question, answer] = passage.parts()?.map(|text| self.whole(&text, language));
            Some(Question { subject, stop, anchor, question, answer })
        };
        self.questions.iter().filter_map(question).collect()
    }

    /// The subjects whose measured comparisons the query asks for: all, if it names no topic.
    pub fn comparisons(&self) -> Vec<&'static Subject> {
        let subjects = match self.comparing.map(|stop| self.index.passages[stop].field) {
            Some(Field::Chapter(subject)) => vec![subject],
            _ if !self.query.asks_to_compare() => Vec::new(),
            _ if self.query.terms.len() <= 1 => numbered().map(|(_, subject)| subject).collect(),
            _ => self.chapters.clone(),
        };
        subjects.into_iter().filter(|subject| subject.comparison.is_some()).collect()
    }

    fn whole(&self, text: &Text, language: Language) -> Excerpt {
        Excerpt::of(text.in_language(language), Extent::Whole, &self.query, self.index)
    }

    /// The chapters to read, best first. They need not have every word.
    pub fn chapters(&self, language: Language) -> Vec<Chapter> {
        self.described(&self.chapters, language)
    }

    /// The same, or else those that share the most with the query, however little that is.
    pub fn closest_chapters(&self, language: Language) -> Vec<Chapter> {
        self.described(if self.chapters.is_empty() { &self.closest } else { &self.chapters }, language)
    }

    fn described(&self, subjects: &[&'static Subject], language: Language) -> Vec<Chapter> {
        let whole = |text: &Text| self.whole(text, language);
        let chapter = |subject: &'static Subject| {
            Some(Chapter { subject, title: whole(&subject.name), answer: whole(self.index.answer_of(subject)?) })
        };
        subjects.iter().copied().filter_map(chapter).collect()
    }

    /// Why a scenario was found, in the reader's language: a passage that matched in the other one is quoted in translation.
    pub fn reasons(&self, hit: &Hit, language: Language) -> Vec<Reason> {
        let typed = tokens::joined(&self.query.typed);
        // Keywords have no translation.
        let is_readable = |Passage { field, text, .. }: &&Passage| {
            !matches!(field, Field::Keyword)
                || language_of(&text.en) == language
                || typed.contains(&tokens::joined(&text.en))
        };
        let reason = |Passage { field, text, .. }: &Passage| {
            let extent = if matches!(field, Field::Question) { Extent::Whole } else { Extent::AroundMatches };
            Reason { field: *field, excerpt: Excerpt::of(text.in_language(language), extent, &self.query, self.index) }
        };
        hit.reasons.iter().map(|passage| &self.index.passages[*passage]).filter(is_readable).map(reason).collect()
    }

    /// The subject to read about a hit: that of the chapter that matched, or else the scenario's own.
    pub fn subject(&self, hit: &Hit) -> Option<&'static Subject> {
        self.index.subject_of(hit)
    }
}
