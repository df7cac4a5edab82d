//! The subjects of the field in the order in which they are usually studied, each with a question that people ask, and the
//! scenarios that answer it. Ids only: who lists the subjects need not know the protocols.

use faultline_text::Text;

/// Every subject, as the front page lists them.
pub static SUBJECTS: &[Group] = GROUPS;

// `GROUPS`; `CHAPTERS`, the IDs of the subjects that have a chapter; and `SCENARIO_COUNT`, which saves loading every protocol.
include!(concat!(env!("OUT_DIR"), "/subjects.rs"));

/// Subjects that belong together.
pub struct Group {
    pub title: Text,
    pub subjects: &'static [Subject],
}

/// One thing to learn.
pub struct Subject {
    /// Short: it stands on a button.
    pub name: Text,
    pub question: Text,
    /// The name of its stock picture in `static/topics.css`.
    pub picture: &'static str,
    /// Ids of scenarios: first the one that answers the question, then others that tell much. None where a comparison
    /// or the shop answers it.
    pub scenarios: &'static [&'static str],
    /// The protocol's id: all its other scenarios belong to the subject too.
    pub protocol: Option<&'static str>,
    /// The id of a comparison.
    pub comparison: Option<&'static str>,
}

/// How links name the shop.
pub const SHOP: &str = "shop";

/// What links to comparisons have before the id.
const COMPARISON: &str = "compare/";

impl Subject {
    /// The folder of its chapter, if it has one: its English name in small letters, joined by hyphens.
    pub fn chapter(&self) -> Option<String> {
        let id = self.name.en.trim_end_matches('?').to_ascii_lowercase().replace(' ', "-");
        CHAPTERS.contains(&&*id).then_some(id)
    }

    /// What answers the question, as links name it behind their version: a scenario's id, `compare/` and a comparison's, or the shop.
    pub fn answer(&self) -> String {
        match (self.scenarios.first(), self.comparison) {
            (Some(id), _) => (*id).to_owned(),
            (None, Some(id)) => format!("{COMPARISON}{id}"),
            (None, None) => SHOP.to_owned(),
        }
    }

    pub fn is_the_shop(&self) -> bool {
        self.protocol.is_none() && self.comparison.is_none()
    }

    /// Whether it names what a link shows, as [`Subject::answer`] writes it.
    fn names(&self, shown: &str) -> bool {
        self.answer() == shown
            || self.scenarios.contains(&shown)
            || shown.strip_prefix(COMPARISON).is_some_and(|id| self.comparison == Some(id))
    }
}

/// Every subject with its number, from 1.
pub fn numbered() -> impl Iterator<Item = (usize, &'static Subject)> {
    SUBJECTS.iter().flat_map(|group| group.subjects).enumerate().map(|(place, subject)| (place + 1, subject))
}

/// The subject to which belongs what a link shows, with its number: the one that names it, else the first of its protocol,
/// after which scenarios are named.
pub fn subject_of(shown: &str) -> Option<(usize, &'static Subject)> {
    let named = numbered().find(|(_, subject)| subject.names(shown));
    named.or_else(|| numbered().find(|(_, subject)| subject.protocol.is_some_and(|id| shown.starts_with(id))))
}
