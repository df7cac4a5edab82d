//! The cards of the front page, from `subjects.toml` and `contents.toml`.

use crate::leaked;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// Subjects that belong together.
#[derive(Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Group {
    pub title: Text,
    #[serde(deserialize_with = "leaked")]
    pub subjects: &'static [Subject],
}

/// A topic on the front page.
#[derive(Serialize, Deserialize)]
pub struct Subject {
    pub id: &'static str,
    /// Short enough for a button.
    pub name: Text,
    pub question: Text,
    /// The name of its stock picture in `static/topics.css`.
    pub picture: &'static str,
    /// Scenario IDs, starting with the one that answers the question. Empty if a comparison or the shop answers it.
    #[serde(deserialize_with = "leaked")]
    pub scenarios: &'static [&'static str],
    /// The protocol's ID: all its other scenarios belong to the subject too.
    pub protocol: Option<&'static str>,
    /// The ID of a comparison.
    pub comparison: Option<&'static str>,
    /// The ID of a sandbox.
    pub sandbox: Option<&'static str>,
    pub has_chapter: bool,
}

/// The shop's ID in links.
pub const SHOP: &str = "shop";

/// The prefix of a comparison's ID in links.
const COMPARISON: &str = "compare/";

impl Subject {
    /// Its chapter's folder, if any.
    pub fn chapter(&self) -> Option<String> {
        self.has_chapter.then(|| self.id.to_owned())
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
    pub fn names(&self, path: &str) -> bool {
        self.answer() == path
            || self.sandbox == Some(path)
            || self.scenarios.contains(&path)
            || path.strip_prefix(COMPARISON).is_some_and(|id| self.comparison == Some(id))
    }
}
