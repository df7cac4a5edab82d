//! The pages visited in this browser, kept in local storage so that the user can resume reading.

use crate::ui::environment;
use faultline_index::front::INTERVIEW_FOLDER;
use faultline_index::subjects::{SHOP, Subject, numbered, subject_of};
use faultline_state::{Route, State};
use faultline_text::Language;

/// The storage key. The value is a space-separated list of link paths without their version, most recent last. Chapters
/// add `learn/<id>` when opened and `read/<id>` when finished (`static/chapter/memory.js`).
const KEY: &str = "faultline.opened";

/// The prefix of a chapter's ID, in storage and in its URL.
pub const CHAPTER: &str = "learn/";

pub struct Visited(String);

impl Visited {
    pub fn stored() -> Visited {
        Visited(environment::stored(KEY).unwrap_or_default())
    }

    fn last(&self) -> Option<&str> {
        self.all().next_back()
    }

    /// The subject being studied, with its number: that of the last opened chapter, or else of the last visited page.
    pub fn current_subject(&self) -> Option<(usize, &'static Subject)> {
        match self.all().rev().find_map(|visited| visited.strip_prefix(CHAPTER)) {
            Some(id) => numbered().find(|(_, subject)| subject.chapter().as_deref() == Some(id)),
            None => subject_of(self.last()?),
        }
    }

    /// The URL that leads to the next unread stop of the interview path, once the user has read one.
    pub fn next_stop(&self, language: Language) -> Option<String> {
        self.all().find(|visited| visited.starts_with("stop/"))?;
        Some(environment::page_of(INTERVIEW_FOLDER, language)? + "#continue")
    }

    /// Whether the user has read a subject's chapter or opened its main scenario.
    pub fn has_read(&self, subject: &Subject) -> bool {
        self.has(&subject.answer()) || subject.chapter().is_some_and(|id| self.has(&format!("read/{id}")))
    }

    pub fn has(&self, shown: &str) -> bool {
        self.all().any(|visited| visited == shown)
    }

    fn all(&self) -> impl DoubleEndedIterator<Item = &str> {
        self.0.split(' ').filter(|visited| !visited.is_empty())
    }
}

/// The ID of the current page, if it is a catalogue scenario, a comparison or the shop. Embeds are not recorded.
pub fn shown(state: &State) -> Option<String> {
    match &state.route {
        _ if state.frame.embedded => None,
        Route::Scenario => state.player.scenario_spec.map(|spec| spec.0.id.to_owned()),
        Route::Comparison(comparison) => Some(format!("compare/{}", comparison.0.id)),
        Route::Shop(_) => Some(SHOP.to_owned()),
        _ => None,
    }
}

/// Records a page as the most recently visited.
pub fn note(shown: &str) {
    let before = Visited::stored();
    if before.last() != Some(shown) {
        let mut all: Vec<&str> = before.all().filter(|visited| *visited != shown).collect();
        all.push(shown);
        environment::store(KEY, Some(&all.join(" ")));
    }
}
