//! The text in an editor, and which of its versions are kept.
//!
//! Only typing updates a draft in place. The text is kept first if a paste or a cut replaces any of it, if one edit
//! replaces most of it, or if deletions in a row remove more than a few words. What the text says plays no part.
//! The program of a diagram is kept before its first edit, because the diagram is stored with it.
//!
//! `static/study/versions.js` has the same rule for the answers of the course.

use super::{Content, Drafts, Storage};

/// How many characters, apart from white space, can be deleted in a row before the text is kept.
pub(super) const DELETED_MAX: usize = 40;

/// How an edit was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input {
    Typing,
    /// A paste or a cut.
    Clipboard,
}

#[derive(Clone)]
pub struct Document {
    content: Content,
    /// The text before the latest deletions in a row. `None` if it needs no keeping: it has been kept, or is an example.
    undeleted: Option<String>,
    /// How many characters those deletions have removed.
    deleted: usize,
    origin: Origin,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Origin {
    /// An unedited example, which is never stored.
    Example,
    Own,
    /// An edit, such as an undo, has led to the text of another draft. Typing on must not take that draft away.
    OtherDraft,
}

impl Document {
    /// Opens a draft or a link. Nothing is stored until it is edited or saved, and typing then continues the draft that has it.
    pub fn of(content: Content) -> Document {
        Document { undeleted: Some(content.text.clone()), content, deleted: 0, origin: Origin::Own }
    }

    pub fn new(link: String, text: String) -> Document {
        Document::of(Content { link, text, diagram: None })
    }

    pub fn example(link: String, text: String) -> Document {
        Document::new(link, text).into_example()
    }

    pub(crate) fn into_example(self) -> Document {
        Document { undeleted: None, origin: Origin::Example, ..self }
    }

    pub fn content(&self) -> &Content {
        &self.content
    }

    pub fn text(&self) -> &str {
        &self.content.text
    }

    pub fn link(&self) -> &str {
        &self.content.link
    }

    /// Stores the text, unless it is an unedited example.
    pub fn save(&self, drafts: &mut Drafts<impl Storage>) {
        if self.origin != Origin::Example {
            drafts.save(&self.content, None);
        }
    }

    /// Takes a change of the settings, and stores it if the text is a draft. An edit of the figure makes it one.
    pub fn change_settings(&mut self, drafts: &mut Drafts<impl Storage>, link: String) {
        if link == self.content.link {
            return;
        }

        let changed = Content { link, ..self.content.clone() };
        if drafts.continued_by(&self.content).is_some() || !changed.has_figure_of(&self.content) {
            drafts.save(&changed, Some(&self.content));
            if self.origin == Origin::Example {
                self.origin = Origin::Own;
            }
        }
        self.content = changed;
    }

    /// Stores another form of the same work in its place, such as the program of a diagram.
    pub(crate) fn rewrite(&mut self, drafts: &mut Drafts<impl Storage>, content: Content) {
        drafts.save(&content, Some(&self.content));
        *self = Document::of(content);
    }

    /// Keeps the text as if all of it were deleted, before another takes its place.
    pub(crate) fn keep(&self, drafts: &mut Drafts<impl Storage>) {
        if self.origin != Origin::Example && !self.content.text.trim().is_empty() {
            drafts.keep(&self.content, false);
        }
    }

    /// Takes an edited text, and stores it.
    pub fn edit(&mut self, drafts: &mut Drafts<impl Storage>, text: String, input: Input) {
        if text == self.content.text {
            return;
        }

        let change = Change::between(&self.content.text, &text);
        let is_partial = !change.is_most();
        self.deleted += change.removed;

        let is_kept_whole = match self.origin {
            Origin::Example => false,
            Origin::Own => input == Input::Clipboard || !is_partial || self.content.diagram.is_some(),
            Origin::OtherDraft => true,
        };
        let kept = if is_kept_whole {
            self.undeleted = None;
            Some(self.content.clone())
        } else {
            self.undeleted.take_if(|_| self.deleted > DELETED_MAX).map(|text| Content::new(&self.content.link, &text))
        };

        // While storage refuses the version to keep, the draft is its best copy.
        let mut is_superseded = self.origin != Origin::Example;
        if let Some(kept) = kept.filter(|kept| !kept.text.trim().is_empty()) {
            is_superseded &= drafts.keep(&kept, is_partial) && kept.text != self.content.text;
        }

        let mut edited = Content::new(&self.content.link, &text);
        let other_draft = drafts.continued_by(&edited);
        self.origin = if other_draft.is_some() { Origin::OtherDraft } else { Origin::Own };
        edited.diagram = other_draft.and_then(|draft| draft.content.diagram);
        drafts.save(&edited, is_superseded.then_some(&self.content));
        if change.inserted > 0 {
            self.undeleted = Some(text);
            self.deleted = 0;
        }
        self.content = edited;
    }
}

/// Whether an edit has replaced more than half of a text.
pub fn is_mostly_replaced(old: &str, new: &str) -> bool {
    Change::between(old, new).is_most()
}

/// The size of an edit in characters, from its first difference to its last. White space is left out, so that indenting
/// a block removes nothing.
struct Change {
    removed: usize,
    inserted: usize,
    unchanged: usize,
}

impl Change {
    fn between(old: &str, new: &str) -> Change {
        let old_count = visible(old).count();
        let new_count = visible(new).count();
        let start = visible(old).zip(visible(new)).take_while(|(old, new)| old == new).count();
        let end = visible(old).rev().zip(visible(new).rev()).take_while(|(old, new)| old == new).count();
        let unchanged = (start + end).min(old_count).min(new_count);
        Change { removed: old_count - unchanged, inserted: new_count - unchanged, unchanged }
    }

    /// One Backspace never counts, however short the text is.
    fn is_most(&self) -> bool {
        self.removed > self.unchanged.max(1)
    }
}

fn visible(text: &str) -> impl DoubleEndedIterator<Item = char> {
    text.chars().filter(|character| !character.is_whitespace())
}
