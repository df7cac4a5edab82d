//! What the search of topics indexes beside the protocols and their scenarios.

use crate::leaked;
use serde::{Deserialize, Serialize};

/// A group of synonymous keywords: products, abbreviations, interview terms and common misspellings.
#[derive(Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Topic {
    /// Its names, in either language. The scenarios cover each of them.
    #[serde(deserialize_with = "leaked")]
    pub words: &'static [&'static str],
    /// Related terms that these scenarios come closest to but do not cover. A search for one says so.
    #[serde(deserialize_with = "leaked")]
    pub related: &'static [&'static str],
    /// Scenario IDs, most relevant first. Empty if none comes close to the `related` terms.
    #[serde(deserialize_with = "leaked")]
    pub scenarios: &'static [&'static str],
}

/// A paragraph of a chapter.
#[derive(Serialize, Deserialize)]
pub struct Paragraph {
    pub chapter: &'static str,
    /// The ID of the scenario that shows it, or of its protocol. A stop has none.
    pub scenario: &'static str,
    pub kind: Kind,
    /// The length of the question with which it may begin, in each language.
    pub first_bytes: [usize; 2],
    pub en: &'static str,
    pub zh: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    /// The thirty-second answer.
    Answer,
    Prose,
    /// With its number in its chapter, from 1.
    FollowUp(usize),
    /// A question of the interview path. `alternatives` are the names of the rows of its tables, in both languages.
    Stop {
        id: &'static str,
        #[serde(deserialize_with = "leaked")]
        alternatives: &'static [[&'static str; 2]],
    },
}
