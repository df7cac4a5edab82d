//! The subjects in study order, each with a question and its scenarios. They hold only IDs, so listing them does not
//! load the protocols.

use faultline_text::Text;

/// Every subject, as the front page lists them.
pub static SUBJECTS: &[Group] = GROUPS;

// `GROUPS`; `CHAPTERS`, the IDs of the subjects that have a chapter; `SANDBOXES`, the ID of each subject that has a sandbox
// with the ID of that; and `SCENARIO_COUNT`, which saves loading every protocol.
include!(concat!(env!("OUT_DIR"), "/subjects.rs"));

/// Subjects that belong together.
pub struct Group {
    pub title: Text,
    pub subjects: &'static [Subject],
}

/// A topic on the front page.
pub struct Subject {
    id: &'static str,
    /// Short enough for a button.
    pub name: Text,
    pub question: Text,
    /// The name of its stock picture in `static/topics.css`.
    pub picture: &'static str,
    /// Scenario IDs, starting with the one that answers the question. Empty if a comparison or the shop answers it.
    pub scenarios: &'static [&'static str],
    /// The protocol's ID: all its other scenarios belong to the subject too.
    pub protocol: Option<&'static str>,
    /// The ID of a comparison.
    pub comparison: Option<&'static str>,
}

/// The shop's ID in links.
pub const SHOP: &str = "shop";

/// The prefix of a comparison's ID in links.
const COMPARISON: &str = "compare/";

impl Subject {
    /// Its chapter's folder, if any.
    pub fn chapter(&self) -> Option<String> {
        CHAPTERS.contains(&self.id).then(|| self.id.to_owned())
    }

    /// The ID of its sandbox, if any.
    pub fn sandbox(&self) -> Option<&'static str> {
        let id = self.id;
        SANDBOXES.iter().find(|(subject, _)| *subject == id).map(|(_, sandbox)| *sandbox)
    }

    /// The link path that answers the question: a scenario ID, `compare/<id>` or the shop.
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

    /// Whether it lists a link path, in the form of [`Subject::answer`].
    fn names(&self, path: &str) -> bool {
        self.answer() == path
            || self.sandbox() == Some(path)
            || self.scenarios.contains(&path)
            || path.strip_prefix(COMPARISON).is_some_and(|id| self.comparison == Some(id))
    }
}

/// Every subject with its number, from 1.
pub fn numbered() -> impl Iterator<Item = (usize, &'static Subject)> {
    SUBJECTS.iter().flat_map(|group| group.subjects).enumerate().map(|(index, subject)| (index + 1, subject))
}

/// The numbered subject of a link path: the one that lists it, or else the first whose protocol ID prefixes it.
pub fn subject_of(path: &str) -> Option<(usize, &'static Subject)> {
    let named = numbered().find(|(_, subject)| subject.names(path));
    named.or_else(|| numbered().find(|(_, subject)| subject.protocol.is_some_and(|id| path.starts_with(id))))
}

/// The first subject with another sandbox after the one that this sandbox belongs to. The last leads to the first.
pub fn after_sandbox(id: &str) -> Option<&'static Subject> {
    let mut playable: Vec<&Subject> = Vec::new();
    for (_, subject) in numbered().filter(|(_, subject)| subject.sandbox().is_some()) {
        if playable.iter().all(|earlier| earlier.sandbox() != subject.sandbox()) {
            playable.push(subject);
        }
    }

    let position = playable.iter().position(|subject| subject.sandbox() == Some(id))?;
    Some(playable[(position + 1) % playable.len()])
}
