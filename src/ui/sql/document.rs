//! The text in the editor, with its options and its draft.

use crate::ui::playground::drafts;
use faultline_link::Address;
use faultline_sql::{Choices, EXAMPLES, Error, Example, Isolation, Link, Options};
use faultline_state::address::SQL;
use faultline_state::drafts::{self as versions, Draft, Input, Kind, is_mostly_replaced};
use faultline_text::Language;

pub struct Document {
    pub link: Link,
    /// The same text, as its draft has it.
    stored: versions::Document,
    /// The engine and the level that the user has chosen, as opposed to an example or a link.
    chosen: Options,
    trial: Option<Trial>,
}

/// A level that is tried from the answer. It applies only to this text.
#[derive(Clone, Copy)]
struct Trial {
    earlier_level: Option<Isolation>,
}

impl Document {
    pub fn new(link: Link) -> Document {
        let is_example = example_of(&link.source).is_some() && drafts::find(Kind::Sql, &link.source).is_none();
        let open = if is_example { versions::Document::example } else { versions::Document::new };
        let stored = open(options_link(&link.options), link.source.clone());
        Document { stored, link, chosen: Options::default(), trial: None }
    }

    pub fn of_draft(draft: Draft) -> Document {
        let options = Address::read(&draft.content.link, |address| Options::parse(address.query().text()));
        Document::new(Link::new(draft.content.text, options.unwrap_or_default()))
    }

    /// What a link names. Without a query, the draft that was edited last or else the first example.
    pub fn of_link(link: &str, language: Language) -> Result<Document, Error> {
        if let Some(draft) = drafts::latest(Kind::Sql).filter(|_| Address::of(link).pairs().next().is_none()) {
            return Ok(Document::of_draft(draft));
        }
        Link::parse(link, language).map(Document::new)
    }

    pub fn example(&self) -> Option<&'static Example> {
        example_of(&self.link.source)
    }

    /// Shows an unedited example in another language.
    pub fn translate(&mut self, example: &Example, language: Language) {
        let link = Link::new(example.link(language).source, self.link.options.clone());
        *self = Document { chosen: self.chosen.clone(), trial: self.trial, ..Document::new(link) };
    }

    /// Takes an edited text, and drops the options that applied only to the old one.
    pub fn edit(&mut self, text: String, input: Input) {
        drafts::change(|drafts| self.stored.edit(drafts, text.clone(), input));

        let Link { source, options, .. } = &mut self.link;
        // A paste may be another text, however like this one it is.
        if let Some(trial) = self.trial.take_if(|_| input == Input::Clipboard) {
            options.isolation = trial.earlier_level;
        }
        // SQL that is pasted over an example may be for the other engine.
        if is_mostly_replaced(source, &text) {
            *options = self.chosen.clone();
            self.trial = None;
        }

        let is_unchanged = |line: usize| source.lines().nth(line) == text.lines().nth(line);
        options.indexes.retain(|(line, _)| is_unchanged(line.saturating_sub(1) as usize));
        options.properties.clear();
        options.choices = Choices::default();
        options.date = None;
        options.order = None;

        *source = text;
        self.store_options();
    }

    pub fn set_options(&mut self, options: Options) {
        if options.engine != self.link.options.engine {
            self.chosen.engine = options.engine;
        }
        if options.isolation != self.link.options.isolation {
            self.chosen.isolation = options.isolation;
            self.trial = None;
        }
        self.take_options(options);
    }

    pub fn try_level(&mut self, level: Isolation) {
        let mut options = self.link.options.clone();
        self.trial.get_or_insert(Trial { earlier_level: options.isolation });
        options.isolation = Some(level);
        self.take_options(options);
    }

    /// Takes another form of the same SQL, and keeps the old text as a paste would.
    pub fn rewrite(&mut self, text: String, mut options: Options) {
        drafts::change(|drafts| self.stored.edit(drafts, text.clone(), Input::Clipboard));
        self.link.source = text;

        // They refer to the lines and the properties of the old text.
        options.indexes.clear();
        options.properties.clear();
        self.take_options(options);
    }

    fn take_options(&mut self, options: Options) {
        self.link.options = options;
        // A run may be impossible under other options.
        self.link.options.forget_run();
        self.store_options();
    }

    fn store_options(&mut self) {
        drafts::change(|drafts| self.stored.change_settings(drafts, options_link(&self.link.options)));
    }

    pub fn save(&self) {
        drafts::change(|drafts| self.stored.save(drafts));
    }
}

/// A draft is checked on the day on which it is reopened, unless it is one run.
fn options_link(options: &Options) -> String {
    let mut options = options.clone();
    options.date.take_if(|_| options.order.is_none());
    format!("{SQL}?{options}")
}

/// The example that has this text in either language.
fn example_of(text: &str) -> Option<&'static Example> {
    let languages = [Language::English, Language::SimplifiedChinese];
    EXAMPLES.iter().find(|example| languages.iter().any(|it| example.link(*it).source == text))
}
