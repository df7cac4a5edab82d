//! The user's drafts of programs, SQL, histories and talks.
//!
//! [`Drafts`] is what a browser has stored, and a [`Document`] is the text in an editor. The document decides when an
//! edit updates its draft, and when the text before it is kept as well.
//!
//! A draft is identified by its text, and stored under the time of its last edit. An edit writes a new record and then
//! removes that of the text it started from, so a tab never overwrites what another tab has written.

mod document;
#[cfg(test)]
mod tests;

pub use document::{Document, Input, is_mostly_replaced};

use faultline_link::{Address, Route};
use faultline_scenario::program::{CODE, PATH};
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

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    pub edited_ms: u64,
    /// Its page and settings. A program's link is that of its last version that compiled.
    pub link: String,
    pub text: String,
    /// Whether an edit replaced only a part of it. Such versions are listed after the drafts.
    pub is_earlier: bool,
}

impl Draft {
    /// A record is the link, a newline and the text. In place of its link, a program may have only the link's `code`.
    pub fn read(edited_ms: u64, record: &str) -> Option<Draft> {
        let (head, text) = record.split_once('\n')?;
        let link = head.strip_prefix(EARLIER).unwrap_or(head);
        let link = if link.contains('/') { link.to_owned() } else { format!("{PATH}?{CODE}={link}") };
        Some(Draft { edited_ms, link, text: text.to_owned(), is_earlier: head.starts_with(EARLIER) })
    }

    /// Its first line with words, which is usually a docstring or a comment. For a talk, its first scenario.
    pub fn title(&self) -> &str {
        if Kind::of(&self.link) == Kind::Talk {
            return self.text.split(['=', ';', '&']).nth(1).unwrap_or_default();
        }

        let mut lines = self.text.lines().map(|line| line.trim_matches(['"', '\'', '#', '-', ' ']));
        // A paste can begin with a rule or a code fence.
        lines.find(|line| line.contains(char::is_alphanumeric) && !line.starts_with("```")).unwrap_or_default()
    }

    fn record(&self) -> String {
        [if self.is_earlier { EARLIER } else { "" }, &self.link, "\n", &self.text].concat()
    }

    fn has(&self, kind: Kind, text: &str) -> bool {
        Kind::of(&self.link) == kind && self.text == text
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
        drafts.retain(|draft| Kind::of(&draft.link) == kind);
        drafts.sort_unstable_by_key(|draft| (draft.is_earlier, Reverse(draft.edited_ms)));
        drafts
    }

    pub fn find(&self, kind: Kind, text: &str) -> Option<Draft> {
        self.list(kind).into_iter().find(|draft| draft.text == text)
    }

    /// Whether closing the tab would lose something.
    pub fn has_unsaved(&self) -> bool {
        !self.unsaved.is_empty()
    }

    /// Makes a text the draft that was edited last, in place of the `previous` one. A blank text is not stored.
    pub fn save(&mut self, link: &str, text: &str, previous: Option<&str>) {
        let kind = Kind::of(link);
        let is_superseded = |draft: &Draft| draft.has(kind, text) || previous.is_some_and(|it| draft.has(kind, it));
        let stored = self.stored();
        let draft = self.new_draft(&stored, link, text);
        let mut superseded: Vec<u64> = stored.iter().filter(|it| is_superseded(it)).map(|it| it.edited_ms).collect();
        self.unsaved.retain(|draft| !is_superseded(draft));

        let record = draft.record();
        if !text.trim().is_empty() && !self.storage.write(draft.edited_ms, &record) {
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

    /// Makes sure that a text is listed, without counting that as an edit. Returns whether storage has it.
    fn keep(&mut self, link: &str, text: &str, is_earlier: bool) -> bool {
        let kind = Kind::of(link);
        let stored = self.stored();
        if let Some(draft) = stored.iter().find(|draft| draft.has(kind, text)) {
            if draft.is_earlier != is_earlier {
                self.storage.write(draft.edited_ms, &Draft { is_earlier, ..draft.clone() }.record());
            }
            return true;
        }

        self.unsaved.retain(|draft| !draft.has(kind, text));
        let draft = Draft { is_earlier, ..self.new_draft(&stored, link, text) };
        let is_stored = self.storage.write(draft.edited_ms, &draft.record());
        if !is_stored {
            self.unsaved.push(draft);
        }
        is_stored
    }

    /// Deletes a draft, and uses its room for what is unsaved.
    pub fn delete(&mut self, kind: Kind, text: &str) {
        for draft in self.stored().iter().filter(|draft| draft.has(kind, text)) {
            self.storage.remove(draft.edited_ms);
        }
        for draft in std::mem::take(&mut self.unsaved) {
            if !draft.has(kind, text) {
                self.keep(&draft.link, &draft.text, draft.is_earlier);
            }
        }
    }

    fn stored(&self) -> Vec<Draft> {
        self.storage.records().iter().filter_map(|(time_ms, record)| Draft::read(*time_ms, record)).collect()
    }

    /// It is later than all others, even if the clock has stood still or gone back.
    fn new_draft(&self, stored: &[Draft], link: &str, text: &str) -> Draft {
        let after_others = stored.iter().chain(&self.unsaved).map(|draft| draft.edited_ms.saturating_add(1));
        let edited_ms = after_others.fold(self.storage.now_ms(), u64::max);
        Draft { edited_ms, link: link.to_owned(), text: text.to_owned(), is_earlier: false }
    }
}
