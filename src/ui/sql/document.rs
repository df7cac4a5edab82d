//! The text in the editor, with its options and its draft.

use crate::ui::playground::drafts::{self, Draft};
use faultline_scenario::link::without_additions;
use faultline_sql::{EXAMPLES, Error, Example, Link, Options};
use faultline_state::address::{CATALOGUE, SQL};
use faultline_text::Language;

pub struct Document {
    pub link: Link,
    pub draft: Option<Draft>,
    /// The engine and the level that the user has chosen, as opposed to an example or a link.
    chosen: Options,
}

impl Document {
    pub fn new(link: Link) -> Document {
        let draft = draft_of(&link.source);
        Document { link, draft, chosen: Options::default() }
    }

    pub fn of_draft(draft: Draft) -> Document {
        let options = Link::query(&draft.encoded).and_then(|query| Options::parse(query).ok());
        let link = Link::new(draft.text.clone(), options.unwrap_or_default());
        Document { link, draft: Some(draft), chosen: Options::default() }
    }

    /// What a link's query names. Without one, the newest draft or else the first example.
    pub fn of_query(query: &str, language: Language) -> Result<Document, Error> {
        if let Some(draft) = drafts::sql().into_iter().next().filter(|_| query.is_empty()) {
            return Ok(Document::of_draft(draft));
        }

        let text = format!("{SQL}?{query}");
        let stripped = |error| Link::parse(&without_additions(&text, CATALOGUE), language).map_err(|_| error);
        Link::parse(&text, language).or_else(stripped).map(Document::new)
    }

    /// The example that has this text in either language.
    pub fn example(&self) -> Option<&'static Example> {
        let languages = [Language::English, Language::SimplifiedChinese];
        EXAMPLES.iter().find(|example| languages.iter().any(|it| example.link(*it).source == self.link.source))
    }

    /// Takes an edited text, and drops the options that applied only to the old one.
    pub fn edit(&mut self, text: String) {
        let Link { source, options, .. } = &mut self.link;
        // SQL that is pasted over an example may be for the other engine.
        if drafts::is_replaced(source, &text) {
            *options = self.chosen.clone();
        }

        // Neither pasting nor undoing it may overwrite another text's draft.
        if drafts::is_another_text(source, &text) {
            self.draft = draft_of(&text);
        } else if drafts::is_replaced(&text, source)
            && let Some(draft) = draft_of(&text)
        {
            self.draft = Some(draft);
        }

        let is_unchanged = |line: usize| source.lines().nth(line) == text.lines().nth(line);
        options.indexes.retain(|(line, _)| is_unchanged(line.saturating_sub(1) as usize));
        options.properties.clear();
        options.order = None;

        *source = text;
        self.save();
    }

    pub fn set_options(&mut self, options: Options) {
        if options.engine != self.link.options.engine {
            self.chosen.engine = options.engine;
        }
        if options.isolation != self.link.options.isolation {
            self.chosen.isolation = options.isolation;
        }

        self.link.options = options;
        // A run may be impossible under other options.
        self.link.options.order = None;
        if self.draft.is_some() {
            self.save();
        }
    }

    pub fn save(&mut self) {
        let options = format!("{SQL}?{}", self.link.options);
        self.draft = Some(Draft::write(self.draft.as_ref(), &options, &self.link.source));
    }
}

fn draft_of(text: &str) -> Option<Draft> {
    drafts::sql().into_iter().find(|draft| draft.text == text)
}
