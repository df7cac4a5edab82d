//! The inverted index: which passages have a token, and each passage as a sequence of tokens.

use super::corpus::Entry;
use super::documents::Documents;
use super::passages::{Field, Kind, Passage};
use super::tokens::{joined, keys, tokenize};
use super::vocabulary::{STOP_WORDS, SYNONYMS};
use crate::subjects::Subject;
use crate::topics::{Topic, topics};
use faultline_text::{HAN, Text};
use std::collections::BTreeMap;

/// A token's number. Chinese characters come first, in Unicode order, so they need no table.
pub type Token = usize;

/// Separates the two languages of a passage, and stands for a word that is in no passage.
const UNKNOWN: Token = *HAN.end() as usize - *HAN.start() as usize + 1;

pub struct Index {
    pub scenarios: Vec<Entry>,
    pub passages: Vec<Passage>,
    pub documents: Documents,
    /// The tokens of each passage.
    pub sequences: Vec<Vec<Token>>,
    /// The tokens that are not Chinese, by their stems.
    pub words: BTreeMap<String, Token>,
    /// For each token, the passages that have it.
    postings: Vec<Vec<usize>>,
    /// Each keyword without its spaces and punctuation, and its passage.
    keywords: Vec<(String, usize)>,
    /// The `related` words of all topics.
    pub related: Vec<(Phrase, &'static Topic)>,
    pub stop_words: Vec<Phrase>,
    is_stop_token: Vec<bool>,
    pub synonyms: Vec<Vec<Phrase>>,
}

/// A word from a list, tokenized once for all queries.
pub struct Phrase {
    pub text: &'static str,
    pub keys: Vec<String>,
}

impl Phrase {
    fn of(text: &'static str) -> Phrase {
        Phrase { text, keys: keys(text) }
    }
}

impl Index {
    /// An index without passages.
    pub fn new(scenarios: Vec<Entry>) -> Index {
        let related = topics().iter().flat_map(|topic| topic.related.iter().map(move |word| (Phrase::of(word), topic)));
        let phrases = |list: &'static str| list.split_whitespace().map(Phrase::of).collect::<Vec<_>>();
        let mut index = Index {
            scenarios,
            passages: Vec::new(),
            documents: Documents::new(),
            sequences: Vec::new(),
            words: BTreeMap::new(),
            postings: vec![Vec::new(); UNKNOWN + 1],
            keywords: Vec::new(),
            related: related.collect(),
            stop_words: Vec::new(),
            is_stop_token: Vec::new(),
            synonyms: SYNONYMS.iter().copied().map(phrases).collect(),
        };
        let stop_words = phrases(STOP_WORDS);
        for word in &stop_words {
            if let [key] = &word.keys[..] {
                let token = index.intern(key);
                index.is_stop_token.resize(index.postings.len(), false);
                index.is_stop_token[token] = true;
            }
        }
        Index { stop_words, ..index }
    }

    pub fn add(&mut self, passage: Passage) {
        let position = self.passages.len();
        let mut sequence = Vec::new();
        self.append(&passage.text.en, position, &mut sequence);
        if !passage.text.is_untranslated() {
            sequence.push(UNKNOWN);
            self.append(&passage.text.zh, position, &mut sequence);
        }
        if matches!(passage.field, Field::Keyword) {
            self.keywords.push((joined(&passage.text.en), position));
        }
        self.documents.add(&passage, &self.scenarios);
        self.sequences.push(sequence);
        self.passages.push(passage);
    }

    /// A key's token, which is new if the key is.
    fn intern(&mut self, key: &str) -> Token {
        let mut token = self.token(key);
        if token == UNKNOWN {
            token = self.postings.len();
            self.words.insert(key.to_owned(), token);
            self.postings.push(Vec::new());
        }
        token
    }

    fn append(&mut self, text: &str, passage: usize, sequence: &mut Vec<Token>) {
        tokenize(text, |_, key| {
            let token = self.intern(key);
            if self.postings[token].last() != Some(&passage) {
                self.postings[token].push(passage);
            }
            sequence.push(token);
        });
    }

    pub fn token(&self, key: &str) -> Token {
        match key.chars().next() {
            Some(character) if HAN.contains(&character) => character as usize - *HAN.start() as usize,
            _ => self.words.get(key).copied().unwrap_or(UNKNOWN),
        }
    }

    pub fn tokens(&self, keys: &[String]) -> Vec<Token> {
        keys.iter().map(|key| self.token(key)).collect()
    }

    /// The passage of the keyword that is spelt like this, apart from case, spaces and punctuation.
    pub fn keyword(&self, typed: &str) -> Option<usize> {
        let typed = joined(typed);
        self.keywords.iter().find(|(word, _)| *word == typed).map(|(_, passage)| *passage)
    }

    /// The thirty-second answer of a subject's chapter, if it has one.
    pub fn answer_of(&self, subject: &Subject) -> Option<&Text> {
        let mut answers = self.passages.iter().filter(|it| it.paragraph.is_some_and(|it| it.kind == Kind::Answer));
        answers.find(|it| matches!(it.field, Field::Chapter(own) if std::ptr::eq(own, subject))).map(|it| &it.text)
    }

    /// How many passages have a token.
    pub(crate) fn frequency(&self, token: Token) -> usize {
        self.postings[token].len()
    }

    pub(crate) fn is_stop(&self, token: Token) -> bool {
        self.is_stop_token.get(token) == Some(&true)
    }

    /// The passages that have these tokens in a row.
    pub(crate) fn containing(&self, phrase: &[Token]) -> Vec<usize> {
        let Some(rarest) = phrase.iter().min_by_key(|token| self.frequency(**token)) else { return Vec::new() };
        let has_phrase = |passage: &usize| {
            phrase.len() == 1
                || phrase.iter().all(|token| self.postings[*token].binary_search(passage).is_ok())
                    && self.sequences[*passage].windows(phrase.len()).any(|window| window == phrase)
        };
        self.postings[*rarest].iter().copied().filter(has_phrase).collect()
    }
}
