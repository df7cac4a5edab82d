//! The two views of a run that has a user's names: the unedited one chooses and groups, and the named one words.

use super::order::Item;
use super::{Source, beginning_limits};
use crate::ShownRun;
use crate::naming::Naming;
use crate::story::Story;
use faultline_protocol::card::MessageLabel;
use faultline_sim::trace::MessageIndex;
use faultline_text::Text;
use std::borrow::Cow;

/// The same run and story as those of a [`Source`], index for index, under other names.
#[derive(Clone, Copy)]
pub(super) struct Named<'a> {
    run: &'a ShownRun,
    story: &'a Story,
}

impl<'a> Source<'a> {
    /// The same source, which words its rows with these names.
    pub fn named(self, naming: Option<&'a Naming>) -> Source<'a> {
        let Some(naming) = naming else { return self.plain() };
        let run = naming.run(self.run);
        let story =
            if run.story().is_detailed { run.story() } else { naming.beginning(self.story, beginning_limits()) };
        Source { named: Some(Named { run, story }), ..self }
    }

    /// The same source with the original names, for a decision that compares texts.
    pub fn plain(self) -> Source<'a> {
        Source { named: None, ..self }
    }

    pub fn is_named(self) -> bool {
        self.named.is_some()
    }

    /// The run to take a text from.
    pub(crate) fn worded_run(self) -> &'a ShownRun {
        self.named.map_or(self.run, |named| named.run)
    }

    /// The story to take a text from.
    pub(crate) fn worded_story(self) -> &'a Story {
        self.named.map_or(self.story, |named| named.story)
    }

    /// A message's label, to be shown.
    pub(crate) fn worded_label(self, index: MessageIndex) -> Cow<'a, MessageLabel> {
        match self.worded_story().arrows.get(index as usize) {
            Some(arrow) => Cow::Borrowed(&arrow.label),
            None => self.label(index),
        }
    }

    /// One of the annotations' texts, to be shown.
    pub fn expand(self, template: &Text) -> Text {
        self.worded_run().expand_mentions(template)
    }

    /// The user's label for an item, or else the author's.
    pub(crate) fn written_label(self, item: Item) -> Option<Text> {
        if let Some(label) = self.annotations.user_labels.at(item) {
            return Some(label.clone());
        }
        Some(self.expand(self.annotations.labels.at(item)?))
    }
}
