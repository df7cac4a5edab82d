//! All that is searched, as plain data. The site publishes it in each language, so that a search loads no protocol.

use super::passages::{Field, Passage};
use faultline_protocol::scenario::SANDBOX_SUFFIX;
use faultline_text::{HAN, Language, Text};
use serde::{Deserialize, Serialize};

#[derive(Clone, Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Corpus {
    /// With the sandboxes.
    pub(super) scenarios: Vec<Entry>,
    /// Apart from the scenarios' own.
    pub(super) passages: Vec<Passage>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct Entry {
    pub id: &'static str,
    pub question: Text,
    pub answer: Text,
}

/// The languages in which to search: the reader's, and those whose letters the query has.
pub fn languages_for(query: &str, reader: Language) -> Vec<Language> {
    let has_chinese = query.contains(|character| HAN.contains(&character));
    let has_english = query.contains(|character: char| character.is_alphabetic() && !HAN.contains(&character));
    let languages = [(Language::English, has_english), (Language::SimplifiedChinese, has_chinese)];
    languages.into_iter().filter(|(language, is_typed)| *is_typed || *language == reader).map(|it| it.0).collect()
}

impl Entry {
    pub(super) fn is_sandbox(&self) -> bool {
        self.id.ends_with(SANDBOX_SUFFIX)
    }

    /// A sandbox is indexed only by its ID and its protocol's name.
    pub(super) fn passages(&self, position: usize) -> Vec<Passage> {
        let passage =
            |field, text, weight| Passage { field, text, scenarios: vec![(position, weight)], paragraph: None };
        let mut passages = Vec::new();
        if !self.is_sandbox() {
            passages.push(passage(Field::Question, self.question.clone(), 10));
            passages.push(passage(Field::Answer, self.answer.clone(), 6));
        }
        passages.push(passage(Field::Id, Text::same(self.id), 7));
        passages
    }
}

impl Corpus {
    /// Without the other language, as it is published.
    pub fn edition(&self, language: Language) -> Corpus {
        let mut edition = self.clone();
        for text in edition.texts() {
            match language {
                Language::English => text.zh = "".into(),
                Language::SimplifiedChinese => text.en = "".into(),
            }
        }
        edition
    }

    /// Joins the editions that are at hand. A single one stands for both languages.
    pub fn of_editions(english: Option<Corpus>, chinese: Option<Corpus>) -> Option<Corpus> {
        let (mut corpus, language) = match (english, chinese) {
            (Some(mut english), Some(mut chinese)) => {
                for (text, other) in english.texts().zip(chinese.texts()) {
                    text.zh = std::mem::take(&mut other.zh);
                }
                return Some(english);
            }
            (Some(english), None) => (english, Language::English),
            (None, chinese) => (chinese?, Language::SimplifiedChinese),
        };

        for text in corpus.texts() {
            let words = text.in_language(language).to_owned();
            *text = Text { en: words.clone().into(), zh: words.into() };
        }
        for paragraph in corpus.passages.iter_mut().filter_map(|passage| passage.paragraph.as_mut()) {
            paragraph.question_bytes = [paragraph.question_bytes[usize::from(language != Language::English)]; 2];
        }
        Some(corpus)
    }

    fn texts(&mut self) -> impl Iterator<Item = &mut Text> {
        let own = self.scenarios.iter_mut().flat_map(|entry| [&mut entry.question, &mut entry.answer]);
        own.chain(self.passages.iter_mut().map(|passage| &mut passage.text))
    }
}
