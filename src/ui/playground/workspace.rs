//! The text being edited, and how it is kept in step with the run and with the user's drafts.

use super::drafts::{self, Draft};
use super::file::{self, Opened};
use super::help::HelpPage;
use super::{editor, example_of, examples, pane};
use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use faultline_scenario::Scenario;
use faultline_scenario::program::{Error, PATH, Warning, all_errors, compile_in, warnings};
use faultline_scenario::window::long_enough;
use faultline_state::Action;
use faultline_state::address::CATALOGUE;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::design::without_counterexample;
use faultline_state::program::{edited, fixed, rerun, text_of};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use web_sys::{HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The pause in typing after which the text is compiled.
const COMPILE_DELAY_MS: u32 = 10;
/// The pause after which errors and warnings are shown. Most only mean that a line is not finished yet.
const ERROR_DELAY_MS: u32 = 500;

/// A text and where it came from.
#[derive(Clone)]
pub struct Document {
    pub text: String,
    /// Its stored version. An example or a link has none until it is edited.
    pub draft: Option<Draft>,
    /// The name of the file or example.
    name: Option<String>,
}

impl Document {
    fn of_text(text: &str) -> Document {
        Document { text: text.to_owned(), draft: None, name: example_of(text).map(|example| example.file.to_owned()) }
    }

    fn of_draft(draft: Draft) -> Document {
        Document { text: draft.text.clone(), draft: Some(draft), name: None }
    }

    /// The draft that a link was made from, or else the link's own text.
    fn of_link(scenario: &Scenario) -> Document {
        drafts::of(scenario).map_or_else(|| Document::of_text(text_of(scenario)), Document::of_draft)
    }

    /// Its value in the list of programs; empty for a link's text.
    pub fn choice(&self) -> String {
        match &self.draft {
            Some(draft) => draft.created.to_string(),
            None => example_of(&self.text).map_or("", |example| example.file).to_owned(),
        }
    }
}

pub enum Message {
    Typed {
        text: String,
        is_composing: bool,
    },
    Compile,
    Diagnose,
    Fix,
    /// An example's file name, or a draft's creation time.
    Choose(String),
    Open(Opened),
    Save,
    /// A backup may have added drafts.
    Restored,
    Undo,
    /// Switches between the tabs of a narrow screen.
    ShowProgram(bool),
    ShowHelp(Option<HelpPage>),
}

pub struct Workspace {
    pub document: Document,
    /// The document and scenario before the last replacement, until the next edit.
    pub replaced: Option<(Document, Scenario)>,
    pub drafts: Vec<Draft>,
    /// Whether storage refused the latest version.
    pub is_unsaved: bool,
    /// Whether the run is that of the text as it is now.
    pub is_current: bool,
    /// From the latest compilation, so possibly older than the text.
    pub error: Option<Box<Error>>,
    /// These two are empty during typing, and otherwise those of the text as it is now.
    pub errors: Vec<Error>,
    pub warnings: Vec<Warning>,
    pub shows_program: bool,
    pub help: Option<HelpPage>,
    pub area: NodeRef,
    pub list: NodeRef,
    /// The scenario on screen, or the one just dispatched.
    running: Scenario,
    /// The last scenario that typing did not produce. Faults are carried from it, so that an intermediate text, such as
    /// one with a half-renamed node, loses none. It has none from a counterexample.
    base: Scenario,
    timer: Option<Timeout>,
    listeners: Option<[EventListener; 2]>,
}

/// Whether the address names the playground, but no program and no run.
fn is_bare_address() -> bool {
    let fragment = environment::fragment();
    let (path, query) = fragment.split_once('?').unwrap_or((&fragment, ""));
    let is_appearance = |part: &str| part.is_empty() || part.starts_with("lang=") || part.starts_with("theme=");
    path == PATH && query.split('&').all(is_appearance)
}

impl Workspace {
    fn run(&mut self, app: &AppContext, scenario: Scenario) {
        if scenario != self.running {
            self.running = scenario.clone();
            app.dispatcher.emit(rerun(&app.dispatcher.state().bench, scenario));
        }
    }

    /// Compiles the text, and reruns it if it has changed.
    fn compile(&mut self, app: &AppContext) {
        let compiled = compile_in(&self.document.text, CATALOGUE);
        self.is_current = compiled.is_ok();
        if let Ok(protocol) = compiled
            && protocol.source().is_some_and(|source| source.text() != text_of(&self.running))
        {
            self.run(app, edited(&self.base, &app.dispatcher.state().bench.run.scenario, protocol));
        }
        self.error = compiled.err();
    }

    fn diagnose(&mut self) {
        (self.errors, self.warnings) = match &self.error {
            Some(first) => (all_errors(&self.document.text, (**first).clone()), Vec::new()),
            None => (Vec::new(), warnings(&self.running, false)),
        };
    }

    /// Shows an unedited example in the page's language.
    fn translate(&mut self, app: &AppContext) {
        let example = example_of(&self.document.text).filter(|_| self.document.draft.is_none());
        if let Some(text) =
            example.map(|example| example.text(app.language())).filter(|text| *text != self.document.text)
        {
            self.show(app, Document::of_text(&text), self.base.clone());
        }
    }

    fn store(&mut self) {
        let Document { text, draft, .. } = &mut self.document;
        let written = Draft::write(draft.as_ref(), drafts::encoded(&self.running), text);
        self.is_unsaved = written.is_lost();
        *draft = Some(written);
        self.drafts = drafts::programs();
    }

    fn write_to_editor(&self) {
        if let Some(area) = self.area.cast::<HtmlTextAreaElement>() {
            editor::write(&area, &self.document.text);
        }
    }

    /// Shows a document with a scenario: its own, or its last good one if the text has an error.
    fn show(&mut self, app: &AppContext, document: Document, scenario: Scenario) {
        self.document = document;
        self.timer = None;
        self.base = scenario.clone();
        self.run(app, scenario);
        self.compile(app);
        self.diagnose();
        self.is_unsaved = self.document.draft.as_ref().is_some_and(Draft::is_lost);
        self.drafts = drafts::programs();
        self.write_to_editor();
    }

    /// Shows another document with its default scenario, and offers to undo that.
    fn replace(&mut self, app: &AppContext, document: Document) {
        let own = compile_in(&document.text, CATALOGUE).ok().map(|protocol| long_enough(Scenario::of(protocol)));
        let scenario = own.or_else(|| document.draft.as_ref()?.last_good()).unwrap_or_else(|| self.running.clone());
        self.replaced = Some((self.document.clone(), self.running.clone()));
        self.show(app, document, scenario);
    }

    /// A file becomes a draft, unless it already is one or is an example.
    fn open(&mut self, app: &AppContext, Opened { name, text }: Opened) {
        let draft = drafts::programs().into_iter().find(|draft| draft.text == text);
        let is_new = draft.is_none() && example_of(&text).is_none();
        self.replace(app, Document { text, draft, name: Some(name) });
        if is_new {
            self.store();
        }
    }

    fn undo(&mut self, app: &AppContext) {
        if let Some((document, scenario)) = self.replaced.take() {
            self.show(app, document, scenario);
        }
    }

    fn edit(&mut self, context: &Context<Workspace>, text: String, is_composing: bool) {
        // The editor's own undo of a replacement must not write the old text over the new draft.
        if self.replaced.as_ref().is_some_and(|(document, _)| document.text == text) {
            return self.undo(&context.props().app);
        }
        let has_new_title = self.document.text.lines().next() != text.lines().next();
        if has_new_title && drafts::is_another_text(&self.document.text, &text) {
            self.document.draft = self.drafts.iter().find(|draft| draft.text == text).cloned();
            self.document.name = None;
        }
        self.document.text = text;
        self.replaced = None;
        self.is_current = false;
        self.timer = None;
        self.errors = Vec::new();
        self.warnings = Vec::new();
        self.store();
        if !is_composing {
            self.send_later(context, COMPILE_DELAY_MS, Message::Compile);
        }
    }

    fn send_later(&mut self, context: &Context<Workspace>, delay_ms: u32, message: Message) {
        let link = context.link().clone();
        self.timer = Some(Timeout::new(delay_ms, move || link.send_message(message)));
    }
}

impl Component for Workspace {
    type Message = Message;
    type Properties = AppProps;

    fn create(context: &Context<Workspace>) -> Workspace {
        let app = &context.props().app;
        let scenario = &app.state.bench.run.scenario;
        let mut workspace = Workspace {
            document: Document::of_text(text_of(scenario)),
            replaced: None,
            drafts: drafts::programs(),
            is_unsaved: false,
            is_current: true,
            error: None,
            errors: Vec::new(),
            warnings: Vec::new(),
            // A link to a run opens on the run.
            shows_program: is_bare_address(),
            help: None,
            area: NodeRef::default(),
            list: NodeRef::default(),
            running: scenario.clone(),
            base: scenario.clone(),
            timer: None,
            listeners: None,
        };
        match (file::receive(Some(context.link().callback(Message::Open))), workspace.drafts.first()) {
            (Some(opened), _) => workspace.open(app, opened),
            (None, Some(newest)) if is_bare_address() => workspace.replace(app, Document::of_draft(newest.clone())),
            (None, _) => workspace.show(app, Document::of_link(scenario), scenario.clone()),
        }
        if is_bare_address() {
            workspace.translate(app);
        }
        // The user has not seen the text that this replaced.
        workspace.replaced = None;
        workspace
    }

    /// Follows a run that the rest of the page has changed: by a fault, a setting, a counterexample or a link.
    fn changed(&mut self, context: &Context<Workspace>, before: &AppProps) -> bool {
        let app = &context.props().app;
        let run = &app.state.bench.run;
        let is_changed = !run.scenario.eq_with_assumptions(&self.running);
        if *run != before.app.state.bench.run && is_changed {
            let previous = std::mem::replace(&mut self.running, run.scenario.clone());
            self.base = without_counterexample(&app.state.bench);
            if text_of(&previous) != text_of(&run.scenario) {
                self.replaced = Some((self.document.clone(), previous));
                self.show(app, Document::of_link(&run.scenario), run.scenario.clone());
            } else if self.is_current {
                self.diagnose();
            }
        }
        // The result leads to the run, whichever tab it has covered.
        if app.state.default_search().is_some_and(|search| search.is_in_front) {
            self.shows_program = false;
        }
        if app.language() != before.app.language() {
            self.translate(app);
        }
        true
    }

    fn update(&mut self, context: &Context<Workspace>, message: Message) -> bool {
        let app = &context.props().app;
        match message {
            Message::Typed { text, is_composing } => self.edit(context, text, is_composing),
            Message::Compile => {
                self.compile(app);
                if self.error.is_none() {
                    self.store();
                }
                self.send_later(context, ERROR_DELAY_MS - COMPILE_DELAY_MS, Message::Diagnose);
            }
            Message::Diagnose => self.diagnose(),
            Message::Fix => {
                if let Some(text) = self.errors.first().and_then(|error| fixed(&self.document.text, error)) {
                    self.edit(context, text, false);
                    self.write_to_editor();
                    editor::focus();
                }
            }
            Message::Choose(choice) => {
                let draft = choice.parse().ok().and_then(Draft::read).map(Document::of_draft);
                let example = examples().find(|example| example.file == choice);
                if let Some(document) =
                    draft.or(example.map(|example| Document::of_text(&example.text(app.language()))))
                {
                    self.replace(app, document);
                }
            }
            Message::Open(opened) => self.open(app, opened),
            Message::Save => file::save(self.document.name.as_deref().unwrap_or("program.py"), &self.document.text),
            Message::Restored => self.drafts = drafts::programs(),
            Message::Undo => {
                self.undo(app);
                editor::focus();
            }
            Message::ShowProgram(shows) => {
                self.shows_program = shows;
                self.help = None;
                app.dispatcher.emit(Action::Explore(Command::ShowResult(false)));
            }
            Message::ShowHelp(page) => {
                self.help = page;
                if page.is_none() {
                    environment::focus("show-reference");
                }
            }
        }
        true
    }

    fn view(&self, context: &Context<Workspace>) -> Html {
        pane::view(self, &context.props().app, context.link())
    }

    fn rendered(&mut self, context: &Context<Workspace>, _: bool) {
        if self.listeners.is_none()
            && let Some(area) = self.area.cast::<HtmlTextAreaElement>()
        {
            let typed = context.link().callback(|(text, is_composing)| Message::Typed { text, is_composing });
            self.listeners = Some(editor::listen(&area, &typed));
            self.write_to_editor();
            editor::load();
        }
        // The `selected` attribute has no effect once the user has chosen an option.
        let choice = self.document.choice();
        if let Some(list) = self.list.cast::<HtmlSelectElement>().filter(|list| list.value() != choice) {
            list.set_value(&choice);
        }
    }

    fn destroy(&mut self, _: &Context<Workspace>) {
        file::receive(None);
    }
}
