//! The user's drafts of programs, SQL, histories and talks.
//!
//! [`Drafts`] is what a browser has stored, and a [`Document`] is the text in an editor. The document decides when an
//! edit updates its draft, and when the text before it is kept as well.
//!
//! A draft is its text, its faults and its figure, and is stored under the time of its last edit. An edit writes a new record,
//! and then removes only those that hold nothing but what it started from or ends with. So neither another tab nor another
//! link with the same text overwrites anything.

mod content;
mod document;
#[cfg(test)]
pub(crate) mod tests;

pub use content::{Content, Diagram};
pub use document::{Document, Input, is_mostly_replaced};

use faultline_link::{Address, Route};
use std::cmp::Reverse;

/// The link of every talk's draft. Its text is the talk's whole link.
pub const TALK: &str = "1/talk";
/// Begins the record of an earlier version.
const EARLIER: &str = "earlier ";

/// Records by time in milliseconds. Other tabs may change them between any two calls.
pub trait Storage {
    fn records(&self) -> Vec<(u64, String)>;
    /// Returns false, and changes nothing, if storage is full or blocked.
    fn write(&mut self, time_ms: u64, record: &str) -> bool;
    fn remove(&mut self, time_ms: u64);
    fn now_ms(&self) -> u64;
}

/// Which page a draft belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Program,
    Sql,
    History,
    Talk,
}

impl Kind {
    fn of(link: &str) -> Kind {
        match Address::of(link).route() {
            Ok(Route::Sql) => Kind::Sql,
            Ok(Route::History(_)) => Kind::History,
            Ok(Route::Talk) => Kind::Talk,
            _ => Kind::Program,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Draft {
    pub edited_ms: u64,
    pub content: Content,
    /// Whether an edit replaced only a part of it. Such versions are listed after the drafts.
    pub is_earlier: bool,
}

impl Draft {
    fn read(edited_ms: u64, record: &str) -> Option<Draft> {
        let earlier = record.strip_prefix(EARLIER);
        Some(Draft { edited_ms, content: Content::read(earlier.unwrap_or(record))?, is_earlier: earlier.is_some() })
    }

    /// Its first line with words, which is usually a docstring or a comment. For a talk, its first scenario.
    pub fn title(&self) -> &str {
        let text = &self.content.text;
        if self.content.kind() == Kind::Talk {
            return text.split(['=', ';', '&']).nth(1).unwrap_or_default();
        }

        let mut lines = text.lines().map(|line| line.trim_matches(['"', '\'', '#', '-', ' ']));
        // A paste can begin with a rule or a code fence.
        lines.find(|line| line.contains(char::is_alphanumeric) && !line.starts_with("```")).unwrap_or_default()
    }

    fn record(&self) -> String {
        [if self.is_earlier { EARLIER } else { "" }, &self.content.record()].concat()
    }
}

/// The drafts as one tab sees them.
#[derive(Default)]
pub struct Drafts<S> {
    storage: S,
    /// What storage has refused. It is listed with the rest until the tab is closed.
    unsaved: Vec<Draft>,
}

impl<S: Storage> Drafts<S> {
    /// The drafts and then the earlier versions, each with the latest edit first.
    pub fn list(&self, kind: Kind) -> Vec<Draft> {
        let mut drafts = self.stored();
        drafts.extend(self.unsaved.iter().cloned());
        drafts.retain(|draft| draft.content.kind() == kind);
        drafts.sort_unstable_by_key(|draft| (draft.is_earlier, Reverse(draft.edited_ms)));
        drafts
    }

    pub fn find(&self, kind: Kind, text: &str) -> Option<Draft> {
        self.list(kind).into_iter().find(|draft| draft.content.text == text)
    }

    /// The draft that an editor with this content has open.
    pub fn continued_by(&self, content: &Content) -> Option<Draft> {
        let mut drafts = self.list(content.kind());
        drafts.retain(|draft| content.continues(&draft.content));
        // A figure's draft also continues one with only its text.
        let same = drafts.iter().position(|draft| draft.content.continues(content));
        drafts.into_iter().nth(same.unwrap_or(0))
    }

    /// The draft that has the program of this diagram.
    pub fn converted_from(&self, diagram: &str) -> Option<Draft> {
        let has_it =
            |draft: &Draft| draft.content.diagram.as_ref().is_some_and(|own| own.text.trim() == diagram.trim());
        self.list(Kind::Program).into_iter().find(has_it)
    }

    /// Whether closing the tab would lose something.
    pub fn has_unsaved(&self) -> bool {
        !self.unsaved.is_empty()
    }

    /// Makes this the draft that was edited last, in place of the `previous` one. A blank text is not stored.
    pub fn save(&mut self, content: &Content, previous: Option<&Content>) {
        let is_superseded =
            |draft: &Draft| content.covers(&draft.content) || previous.is_some_and(|it| it.covers(&draft.content));
        let stored = self.stored();
        let draft = self.new_draft(&stored, content);
        let mut superseded: Vec<u64> = stored.iter().filter(|it| is_superseded(it)).map(|it| it.edited_ms).collect();
        self.unsaved.retain(|draft| !is_superseded(draft));

        let record = draft.record();
        if !content.text.trim().is_empty() && !self.storage.write(draft.edited_ms, &record) {
            // Storage that has no room for both versions may have room for one.
            let is_overwritten = superseded.pop().is_some_and(|time_ms| self.storage.write(time_ms, &record));
            if !is_overwritten {
                self.unsaved.push(draft);
                return;
            }
        }

        for time_ms in superseded {
            self.storage.remove(time_ms);
        }
    }

    /// Makes sure that this is listed, without counting that as an edit. Returns whether storage has it.
    fn keep(&mut self, content: &Content, is_earlier: bool) -> bool {
        let stored = self.stored();
        if let Some(draft) = stored.iter().find(|draft| draft.content.covers(content)) {
            // One with more than this is another draft, which stays as it is.
            if draft.is_earlier != is_earlier && content.covers(&draft.content) {
                self.storage.write(draft.edited_ms, &Draft { is_earlier, ..draft.clone() }.record());
            }
            return true;
        }

        self.unsaved.retain(|draft| !content.covers(&draft.content));
        let draft = Draft { is_earlier, ..self.new_draft(&stored, content) };
        let is_stored = self.storage.write(draft.edited_ms, &draft.record());
        if !is_stored {
            self.unsaved.push(draft);
        }
        is_stored
    }

    /// Deletes a draft, and uses its room for what is unsaved.
    pub fn delete(&mut self, deleted: &Draft) {
        for draft in self.stored().iter().filter(|draft| draft.content == deleted.content) {
            self.storage.remove(draft.edited_ms);
        }
        for draft in std::mem::take(&mut self.unsaved) {
            if draft.content != deleted.content {
                self.keep(&draft.content, draft.is_earlier);
            }
        }
    }

    fn stored(&self) -> Vec<Draft> {
        self.storage.records().iter().filter_map(|(time_ms, record)| Draft::read(*time_ms, record)).collect()
    }

    /// It is later than all others, even if the clock has stood still or gone back.
    fn new_draft(&self, stored: &[Draft], content: &Content) -> Draft {
        let after_others = stored.iter().chain(&self.unsaved).map(|draft| draft.edited_ms.saturating_add(1));
        let edited_ms = after_others.fold(self.storage.now_ms(), u64::max);
        Draft { edited_ms, content: content.clone(), is_earlier: false }
    }
}
