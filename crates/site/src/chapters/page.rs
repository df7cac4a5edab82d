//! The input of a chapter's templates, and the layout that its stages share.

use super::runs::{Runs, Staged};
use crate::document::Document;
use crate::edition::Edition;
use faultline_chapters::Chapter;
use faultline_scenario::link::Link;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;
use maud::{Markup, html};

/// A chapter in one language.
pub(super) struct Page<'a> {
    pub chapter: &'static Chapter,
    pub runs: &'a Runs,
    pub edition: Edition,
    pub document: Document<'a>,
}

/// The text of a stage with a run.
pub(super) struct StageText {
    pub title: String,
    /// On a phone, a story's captions and buttons share one screen with the title and the picture.
    pub telling: Markup,
    /// What need not fit on that screen.
    pub afterword: Option<Markup>,
}

impl Page<'_> {
    pub fn words(&self, text: &Text) -> String {
        self.edition.words(text)
    }

    pub fn say(&self, en: &'static str, zh: &'static str) -> String {
        self.edition.say(en, zh)
    }

    /// Text beside the run that it describes, embedded as `framed` with the playhead at `event`.
    pub fn stage(&self, staged: &Staged, text: &StageText, framed: &Link, event: EventIndex) -> Markup {
        let StageText { title, telling, afterword } = text;
        let [source, whole] = [framed, &framed.clone().unframed()].map(|link| self.document.address(&link.to_string()));
        html! {
            section id=(staged.id) data-nodes=(staged.run.topology.nodes.len()) {
                div.scene {
                    h2 { (title) }
                    fault-line src=(source) theme="host" data-step=(event + 1) {
                        a href=(whole) aria-label=(title) { img src={ (staged.id) ".svg" } loading="lazy" alt=(title); }
                    }
                    div.telling { (telling) }
                }
                @if let Some(afterword) = afterword { div.afterword { (afterword) } }
            }
        }
    }
}
