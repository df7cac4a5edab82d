//! The documents by which chapters are ranked. Each is a subject: its chapter, its scenarios and their keywords.

use super::corpus::Entry;
use super::passages::{Field, Passage};
use super::tokens::keys;
use crate::subjects::{Group, Subject, groups, subject_of};
use faultline_text::Text;

/// BM25's k1: the weight of passages at which a term earns half of its score. It is two paragraphs of a chapter.
const SATURATION: u32 = 16;
/// BM25's b, in percent: how much a long document is discounted.
const LENGTH_EFFECT: u32 = 50;

/// The subjects as documents.
pub struct Documents {
    pub all: Vec<Document>,
    /// By scenario: its document.
    of_scenario: Vec<Option<usize>>,
    /// By passage: its documents.
    pub of_passage: Vec<Vec<usize>>,
}

pub struct Document {
    pub subject: &'static Subject,
    group: &'static Group,
    /// The keys of each name that it goes by.
    pub titles: Vec<Vec<String>>,
    /// The total weight of its passages.
    length: u32,
}

impl Document {
    fn new(group: &'static Group, subject: &'static Subject) -> Document {
        let mut document = Document { subject, group, titles: Vec::new(), length: 0 };
        document.add_title(&subject.name);
        if document.is_overview() {
            document.add_title(&group.title);
        }
        document
    }

    /// A chapter without a protocol of its own is about its whole group.
    fn is_overview(&self) -> bool {
        self.subject.protocol.is_none()
    }

    fn add_title(&mut self, title: &Text) {
        self.titles.extend([keys(&title.en), keys(&title.zh)]);
    }
}

impl Documents {
    pub fn new() -> Documents {
        let all = groups().iter().flat_map(|group| group.subjects.iter().map(|subject| Document::new(group, subject)));
        Documents { all: all.collect(), of_scenario: Vec::new(), of_passage: Vec::new() }
    }

    /// Adds the index's next passage.
    pub fn add(&mut self, passage: &Passage, scenarios: &[Entry]) {
        let mut owners = passage.scenarios.iter().filter_map(|(scenario, _)| self.locate(*scenario, scenarios));
        let owners = match passage.field {
            // A stop of the interview path only leads to its chapter.
            Field::Chapter(_) if passage.scenarios.is_empty() => Vec::new(),
            Field::Chapter(subject) => Vec::from_iter(self.position(subject)),
            Field::Keyword => {
                let owners: Vec<usize> = owners.collect();
                self.with_overviews(&owners)
            }
            _ => Vec::from_iter(owners.next()),
        };

        for owner in &owners {
            let document = &mut self.all[*owner];
            document.length += weight(passage.field);
            if matches!(passage.field, Field::Protocol) {
                document.add_title(&passage.text);
            }
        }
        self.of_passage.push(owners);
    }

    /// These documents without repetition, after the overview of any group that has several of them.
    fn with_overviews(&self, owners: &[usize]) -> Vec<usize> {
        let is_spanned = |position: &usize| {
            let document = &self.all[*position];
            let mut members = owners.iter().filter(|owner| std::ptr::eq(self.all[**owner].group, document.group));
            document.is_overview() && members.next().is_some_and(|first| members.any(|other| other != first))
        };

        let mut all: Vec<usize> = (0..self.all.len()).filter(is_spanned).collect();
        for owner in owners {
            if !all.contains(owner) {
                all.push(*owner);
            }
        }
        all
    }

    fn position(&self, subject: &Subject) -> Option<usize> {
        self.all.iter().position(|document| std::ptr::eq(document.subject, subject))
    }

    /// A scenario's document. Looking all of them up at once would make one step of the indexer long.
    fn locate(&mut self, scenario: usize, scenarios: &[Entry]) -> Option<usize> {
        for entry in scenarios.iter().take(scenario + 1).skip(self.of_scenario.len()) {
            self.of_scenario.push(subject_of(entry.id).and_then(|(_, subject)| self.position(subject)));
        }
        self.of_scenario[scenario]
    }

    /// The other members of a subject's group, if it is their overview and measures them side by side.
    pub fn compared_by(&self, subject: &Subject) -> impl Iterator<Item = &Document> {
        let own = self.position(subject).map(|position| &self.all[position]);
        let group = own.filter(|own| own.is_overview() && own.subject.comparison.is_some()).map(|own| own.group);
        self.all.iter().filter(move |it| !it.is_overview() && group.is_some_and(|group| std::ptr::eq(group, it.group)))
    }

    /// Whether a scenario belongs to a subject.
    pub fn belongs(&self, scenario: usize, subject: &Subject) -> bool {
        self.of_scenario[scenario].is_some_and(|position| std::ptr::eq(self.all[position].subject, subject))
    }

    /// By document: BM25's saturated frequency, in percent, of a term that the passages at `having` have.
    pub fn frequencies(&self, passages: &[Passage], having: impl Iterator<Item = usize>) -> Vec<u32> {
        let mut counts = vec![0; self.all.len()];
        for passage in having {
            for document in &self.of_passage[passage] {
                counts[*document] += weight(passages[passage].field);
            }
        }

        let total: u32 = self.all.iter().map(|document| document.length).sum();
        let saturate = |(count, document): (u32, &Document)| {
            let length = 100 - LENGTH_EFFECT + LENGTH_EFFECT * document.length * self.all.len() as u32 / total.max(1);
            100 * 100 * count / (100 * count + SATURATION * length)
        };
        counts.into_iter().zip(&self.all).map(saturate).collect()
    }
}

/// How much a passage says about what its subject is about.
fn weight(field: Field) -> u32 {
    match field {
        Field::Chapter(_) | Field::Protocol => 8,
        Field::Keyword => 6,
        Field::Question => 3,
        Field::Answer | Field::Property => 2,
        Field::Id | Field::Choice | Field::Setting | Field::Fault | Field::Description => 1,
        Field::NotModelled => 0,
    }
}
