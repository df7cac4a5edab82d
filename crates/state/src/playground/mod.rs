//! The playground's text, and how it is kept in step with the run on the screen and with the user's drafts.
//!
//! After each change, the view dispatches [`Playground::actions`], and tells [`Playground::follow`] of every new state.

mod program;
#[cfg(test)]
mod tests;

use crate::address::{self, CATALOGUE};
use crate::drafts::{Content, Diagram, Document, Draft, Drafts, Input, Kind, Storage};
use crate::exploring::design::without_counterexample;
use crate::program::{linked_text, rerun, text_of};
use crate::{Action, Route, State};
use faultline_figure::live::{Guide, Played};
use faultline_mermaid::{Answers, Conversion, Presence, Refusal, convert, presence};
use faultline_scenario::Scenario;
use faultline_scenario::link::Link;
use faultline_scenario::program::notices::{Notices, version_of};
use faultline_scenario::program::stored::refused_source;
use faultline_scenario::program::{EXAMPLES, Error, Example, PATH, TEMPLATE};
use faultline_text::Language;
use program::{Base, Program, is_another_design};

pub struct Playground {
    program: Program,
    /// What was open before the last replacement.
    replaced: Option<Program>,
    /// Whether nothing has been typed since.
    is_just_replaced: bool,
    /// The scenario on the screen, or the one that was just dispatched.
    shown: Option<Scenario>,
    language: Language,
    /// Whether the run is that of the text as it is now.
    pub is_current: bool,
    /// From the latest compilation, so possibly older than the text.
    pub error: Option<Box<Error>>,
    pub mermaid: Option<Mermaid>,
}

pub enum Mermaid {
    /// The editor has a diagram, which may have failed to convert.
    Found(Option<Refusal>),
    /// The editor has the program of a diagram.
    Converted { answers: Answers, conversion: Box<Conversion> },
}

/// The template and the examples.
pub fn examples() -> impl Iterator<Item = &'static Example> {
    [&TEMPLATE].into_iter().chain(EXAMPLES)
}

/// The example that has this text in either language.
pub fn example_of(text: &str) -> Option<&'static Example> {
    let is_translation = |example: &Example| {
        example.source.lines().count() == text.lines().count() && example.text(Language::SimplifiedChinese) == text
    };
    examples().find(|example| example.source == text || is_translation(example))
}

impl Playground {
    /// `is_bare` says that the address names no program and no run.
    pub fn new(drafts: &mut Drafts<impl Storage>, state: &State, is_bare: bool) -> Playground {
        let mut playground = Playground {
            program: Program::open(drafts, Content::new(PATH, "")),
            replaced: None,
            is_just_replaced: false,
            shown: None,
            language: state.language,
            is_current: false,
            error: None,
            mermaid: None,
        };
        playground.open_address(drafts, state, is_bare);
        playground
    }

    pub fn text(&self) -> &str {
        self.program.document.text()
    }

    /// The name of the file or example.
    pub fn name(&self) -> Option<&str> {
        self.program.name.as_deref()
    }

    pub fn notices(&self) -> &Notices {
        &self.program.notices
    }

    /// That of the text, or of its last version that compiled.
    pub fn run(&self) -> Option<&Scenario> {
        self.program.run.as_ref()
    }

    /// The draft that is open.
    pub fn draft(&self, drafts: &Drafts<impl Storage>) -> Option<Draft> {
        drafts.continued_by(self.program.document.content())
    }

    /// Whether another program has just been replaced.
    pub fn can_undo(&self) -> bool {
        self.is_just_replaced && self.replaced.is_some()
    }

    /// What brings the rest of the page up to date.
    pub fn actions(&mut self, state: &State) -> Vec<Action> {
        let Some(run) = &self.program.run else {
            self.shown = None;
            return vec![Action::Uncompiled(self.program.address_without_run().into())];
        };

        let mut actions = Vec::new();
        if !self.shown.as_ref().is_some_and(|shown| is_same(shown, run)) {
            self.shown = Some(run.clone());
            actions.push(rerun(&state.player, run.clone()));
        }
        actions.extend(self.program.picture.take().map(Action::Picture));
        actions.push(Action::DraftError(self.error.is_some()));
        actions
    }

    /// Follows what the rest of the page has changed: by a fault, a setting, a counterexample, a link or the language.
    pub fn follow(&mut self, drafts: &mut Drafts<impl Storage>, before: &State, state: &State, is_bare: bool) {
        self.language = state.language;
        if state.links_opened != before.links_opened {
            self.open_address(drafts, state, is_bare);
        } else if state.route == Route::Scenario && self.shown.is_some() {
            let is_new_run = state.player.run != before.player.run;
            // Keeping a counterexample makes its run the user's own.
            if is_new_run || state.player.saved_run.is_some() != before.player.saved_run.is_some() {
                self.follow_run(drafts, state, is_new_run);
            }
        }
        if state.language != before.language {
            self.translate(drafts);
        }
    }

    /// Shows the text of the link that was opened. The bare address opens the draft that was edited last.
    fn open_address(&mut self, drafts: &mut Drafts<impl Storage>, state: &State, is_bare: bool) {
        let stored = drafts.list(Kind::Program);
        let scenario = &state.player.run.scenario;
        self.shown = (state.route == Route::Scenario).then(|| scenario.clone());

        let program = if let Route::Uncompiled(link) = &state.route {
            let content = Content::new(link, &refused_source(link).unwrap_or_default());
            Program::open(drafts, content)
        } else if let Some(latest) = stored.first().filter(|_| is_bare) {
            Program::open(drafts, latest.content.clone())
        } else {
            on_screen(drafts, state, linked_text(state, &stored), version_of(&state.opened_address))
        };
        self.replace(drafts, program);
        if is_bare {
            self.translate(drafts);
        }
    }

    fn follow_run(&mut self, drafts: &mut Drafts<impl Storage>, state: &State, is_new_run: bool) {
        let scenario = state.with_hidden_edits(state.player.run.scenario.clone());
        if self.run().is_some_and(|run| text_of(run) != text_of(&scenario)) {
            if is_new_run {
                let program = on_screen(drafts, state, text_of(&scenario), scenario.version);
                self.shown = Some(scenario);
                self.replace(drafts, program);
            }
            return;
        }

        let addressed = addressed(state);
        if !self.run().is_some_and(|run| is_same(run, &scenario)) {
            // A figure is about its run, so it keeps even the faults of a counterexample.
            let has_figure = addressed.figure_edits.is_some();
            let base = if has_figure { addressed.clone() } else { without_counterexample(&state.player) };
            self.program.base = Base::Run(Box::new(base));
            self.program.run = Some(scenario.clone());
            self.shown = Some(scenario);
        }
        let link = self.program.link_of(addressed);
        self.program.document.change_settings(drafts, link);
    }

    /// Shows an unedited example in the page's language.
    fn translate(&mut self, drafts: &mut Drafts<impl Storage>) {
        let example = example_of(self.text()).filter(|_| self.draft(drafts).is_none());
        if let Some(text) = example.map(|example| example.text(self.language)).filter(|text| text != self.text()) {
            self.program.document = Document::example(self.program.document.link().to_owned(), text);
            self.compile(drafts);
        }
    }

    /// Compiles the text, and reruns it if it has changed.
    pub fn compile(&mut self, drafts: &mut Drafts<impl Storage>) {
        self.error = self.program.compile().err();
        self.is_current = self.error.is_none();
        if self.run().is_none() {
            let link = self.program.link_without_run();
            self.program.document.change_settings(drafts, link);
        }

        self.mermaid = match &self.program.document.content().diagram {
            Some(Diagram { text, answers }) => convert(text, *answers, self.language)
                .ok()
                .map(|conversion| Mermaid::Converted { answers: *answers, conversion: Box::new(conversion) }),
            None => (self.error.is_some() && presence(self.text()).is_some()).then_some(Mermaid::Found(None)),
        };
    }

    /// Shows another program, and offers to undo that.
    fn replace(&mut self, drafts: &mut Drafts<impl Storage>, program: Program) {
        let before = std::mem::replace(&mut self.program, program);
        if !before.document.text().trim().is_empty() {
            let is_covered = self.program.document.content().continues(before.document.content());
            self.replaced = (!is_covered).then_some(before);
            self.is_just_replaced = true;
        }
        self.compile(drafts);
    }

    pub fn undo(&mut self, drafts: &mut Drafts<impl Storage>) {
        if let Some(program) = self.replaced.take() {
            self.program = program;
            self.program.picture = self.run().and_then(|run| Link::of(run.clone()).diagram());
            self.compile(drafts);
        }
    }

    /// Takes an edited text. Unless it is another design, it is compiled only by [`Playground::compile`].
    pub fn edit(&mut self, drafts: &mut Drafts<impl Storage>, text: String, input: Input) {
        if text == self.text() {
            return;
        }

        // The editor's own undo of a replacement brings the old run back too.
        let is_replaced_text = self.replaced.as_ref().is_some_and(|replaced| replaced.document.text() == text);
        let is_undo = input == Input::Typing && is_replaced_text;
        if is_undo && self.is_just_replaced {
            return self.undo(drafts);
        }

        if !is_another_design(self.text(), &text) {
            self.program.document.edit(drafts, text, input);
            self.is_just_replaced = false;
            self.is_current = false;
            return;
        }

        // The old design stays whole, in its draft and behind Undo.
        if drafts.converted_from(self.text()).is_none() {
            self.program.document.keep(drafts);
        }
        if is_undo { self.undo(drafts) } else { self.take(drafts, &text, input) }
    }

    /// Opens a draft, or a text with the link that has brought it.
    pub fn open(&mut self, drafts: &mut Drafts<impl Storage>, content: Content) {
        let program = Program::open(drafts, content);
        self.replace(drafts, program);
    }

    pub fn open_example(&mut self, drafts: &mut Drafts<impl Storage>, example: &Example) {
        self.open(drafts, Content::new(PATH, &example.text(self.language)));
    }

    /// A file becomes a draft, unless it is an example.
    pub fn open_file(&mut self, drafts: &mut Drafts<impl Storage>, name: String, text: &str) {
        self.take(drafts, text, Input::Clipboard);
        if !matches!(self.mermaid, Some(Mermaid::Converted { .. })) {
            self.program.name = Some(name);
        }
    }

    /// Opens a text that comes without a link: as its draft if it has one, and otherwise as a new design.
    fn take(&mut self, drafts: &mut Drafts<impl Storage>, text: &str, input: Input) {
        let draft = drafts.find(Kind::Program, text);
        self.open(drafts, draft.map_or_else(|| Content::new(PATH, text), |draft| draft.content));
        if drafts.converted_from(text).is_none() {
            self.program.document.save(drafts);
        }

        // A text that is nothing but a diagram is converted without asking, and Undo leads to what it has replaced.
        if input == Input::Clipboard && presence(text) == Some(Presence::Whole) {
            let replaced = self.replaced.take();
            self.convert(drafts);
            self.replaced = replaced;
        }
    }

    /// After the open draft has been deleted.
    pub fn open_next(&mut self, drafts: &mut Drafts<impl Storage>) {
        match drafts.list(Kind::Program).into_iter().next() {
            Some(draft) => self.open(drafts, draft.content),
            None => self.open_example(drafts, &EXAMPLES[0]),
        }
        self.replaced = None;
    }

    /// Replaces the diagram in the editor with its program, in one draft. A diagram that has one continues it.
    pub fn convert(&mut self, drafts: &mut Drafts<impl Storage>) {
        let diagram = Diagram { text: self.text().to_owned(), answers: Answers::default() };
        let content = match drafts.converted_from(&diagram.text) {
            Some(draft) => draft.content,
            None => match convert(&diagram.text, diagram.answers, self.language) {
                Ok(Conversion { program, scenario, .. }) => {
                    Content { link: Link::of(scenario).to_string(), text: program, diagram: Some(diagram) }
                }
                Err(refusal) => {
                    self.mermaid = Some(Mermaid::Found(Some(refusal)));
                    return;
                }
            },
        };

        drafts.save(&content, Some(self.program.document.content()));
        self.open(drafts, content);
    }

    /// An answer changes the program of the same design, as an edit would.
    pub fn answer(&mut self, drafts: &mut Drafts<impl Storage>, answers: Answers) {
        let content = self.program.document.content().clone();
        let Some(Diagram { text, .. }) = content.diagram else { return };
        if let Ok(conversion) = convert(&text, answers, self.language) {
            let diagram = Some(Diagram { text, answers });
            self.program.document.rewrite(drafts, Content { link: content.link, text: conversion.program, diagram });
            self.compile(drafts);
        }
    }

    /// Opens the diagram that the program was converted from.
    pub fn show_diagram(&mut self, drafts: &mut Drafts<impl Storage>) {
        if let Some(diagram) = self.program.document.content().diagram.clone() {
            self.open(drafts, Content::new(PATH, &diagram.text));
        }
    }

    pub fn dismiss_notices(&mut self, drafts: &mut Drafts<impl Storage>, state: &State) {
        self.program.notices = Notices::default();
        let has_run = self.run().is_some();
        let link = if has_run { self.program.link_of(addressed(state)) } else { self.program.link_without_run() };
        self.program.document.change_settings(drafts, link);
    }
}

/// A text with the run on the screen. `version` is that of its link, but a draft with this text knows better how old it is.
fn on_screen(drafts: &Drafts<impl Storage>, state: &State, text: &str, version: u16) -> Program {
    let version = drafts.find(Kind::Program, text).map_or(version, |draft| version_of(&draft.content.link));
    let scenario = addressed(state);
    let link = Link::of(Scenario { version: Notices::of(text, version).version(text), ..scenario.clone() });

    let mut content = Content::new(&link.to_string(), text);
    content.diagram = drafts.continued_by(&content).and_then(|draft| draft.content.diagram);
    let run = state.with_hidden_edits(state.player.run.scenario.clone());
    Program { base: Base::Run(Box::new(scenario)), ..Program::new(drafts, Document::of(content), version, Some(run)) }
}

/// The scenario that a reload would open. A draft has the same, so that the two still belong together afterwards.
fn addressed(state: &State) -> Scenario {
    // What has been played of a try is the figure's, and a reload begins with the first.
    let run = &state.player.run;
    if let Some(first) = Guide::opening(run).filter(|_| Played::is_in_try(run)) {
        return first.scenario;
    }

    let link = Link::read(&address::of(state), CATALOGUE);
    link.map_or_else(|_| state.with_hidden_edits(state.player.run.scenario.clone()), |link| link.scenario)
}

/// Whether both have the same run, assumptions and figure.
fn is_same(one: &Scenario, other: &Scenario) -> bool {
    one.eq_with_assumptions(other) && one.figure_edits == other.figure_edits
}
