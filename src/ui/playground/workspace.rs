//! The text being edited, and how it is kept in step with the run and with the user's drafts.

use super::diagram::Diagram;
use super::editor::{self, Edit};
use super::file::{self, Opened};
use super::help::HelpPage;
use super::{drafts, example_of, examples, pane};
use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use faultline_link::Address;
use faultline_mermaid::{Answers, Presence, convert, presence};
use faultline_scenario::Scenario;
use faultline_scenario::link::Link;
use faultline_scenario::program::notices::{Notices, version_of};
use faultline_scenario::program::{EXAMPLES, Error, InputError, PATH, Warning, all_errors, compile_in, warnings};
use faultline_scenario::window::long_enough;
use faultline_state::Action;
use faultline_state::address::CATALOGUE;
use faultline_state::drafts::{Document, Draft, Input, Kind, is_mostly_replaced};
use faultline_state::exploring::command::Command;
use faultline_state::exploring::design::without_counterexample;
use faultline_state::program::{edited, fixed, linked_text, rerun, text_of};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use web_sys::{HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The pause in typing after which the text is compiled.
const COMPILE_DELAY_MS: u32 = 10;
/// The pause after which errors and warnings are shown. Most only mean that a line is not finished yet.
const ERROR_DELAY_MS: u32 = 500;

pub enum Message {
    Edited(Edit),
    Compile,
    Diagnose,
    Fix,
    /// Replaces the diagram in the editor with its program.
    Convert,
    Answer(Answers),
    DismissNotices,
    /// The value of an entry in the list of programs.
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

/// A text with a scenario: its own, or its last good one if the text has an error.
pub struct Program {
    text: String,
    scenario: Scenario,
    name: Option<String>,
    notices: Notices,
}

impl Program {
    /// `link` is the one that has brought the text, if any. A draft with this text knows better how old it is.
    fn new(text: &str, scenario: Scenario, link: Option<&str>) -> Program {
        let draft = drafts::find(Kind::Program, text);
        let link = draft.as_ref().map(|draft| &*draft.link).or(link);
        let notices = link.map(|link| Notices::of(text, version_of(link))).unwrap_or_default();
        let name = example_of(text).map(|example| example.file.to_owned());
        Program { text: text.to_owned(), scenario, name, notices }
    }
}

pub struct Workspace {
    pub document: Document,
    /// The name of the file or example.
    name: Option<String>,
    /// What was open before the last replacement, until the next edit.
    pub replaced: Option<Program>,
    pub drafts: Vec<Draft>,
    /// Whether the run is that of the text as it is now.
    pub is_current: bool,
    /// From the latest compilation, so possibly older than the text.
    pub error: Option<Box<Error>>,
    /// These two are empty during typing, and otherwise those of the text as it is now.
    pub errors: Vec<Error>,
    pub warnings: Vec<Warning>,
    pub notices: Notices,
    pub diagram: Option<Diagram>,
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
    let address = Address::of(&environment::fragment());
    address.path().text() == PATH && address.pairs().all(|pair| ["lang", "theme"].contains(&pair.key.text()))
}

impl Workspace {
    /// What is stored with a text: its settings, and the version of the language that it is written for.
    fn link_of(&self, text: &str, scenario: Scenario) -> String {
        Link::of(Scenario { version: self.notices.version(text), ..scenario }).to_string()
    }

    /// The text's value in the list of programs; empty if it is neither a draft nor an example.
    pub fn choice(&self) -> String {
        let text = self.document.text();
        drafts::choice(&self.drafts, text).unwrap_or_else(|| example_of(text).map_or("", |it| it.file).to_owned())
    }

    /// Whether the text is only a link's.
    pub fn is_foreign(&self) -> bool {
        self.choice().is_empty() && self.document.text() == text_of(&self.running)
    }

    fn run(&mut self, app: &AppContext, scenario: Scenario) {
        if scenario != self.running {
            self.running = scenario.clone();
            app.dispatcher.emit(rerun(&app.dispatcher.state().player, scenario));
        }
    }

    /// Compiles the text, and reruns it if it has changed.
    fn compile(&mut self, app: &AppContext) {
        let compiled = compile_in(self.document.text(), CATALOGUE);
        self.is_current = compiled.is_ok();
        if let Ok(protocol) = compiled
            && protocol.source().is_some_and(|source| source.text() != text_of(&self.running))
        {
            let state = app.dispatcher.state();
            let shown = state.with_hidden_edits(state.player.run.scenario.clone());
            self.run(app, edited(&self.base, &shown, protocol));
        }
        app.dispatcher.emit(Action::DraftError(compiled.is_err()));
        self.error = compiled.err();

        let text = self.document.text();
        if !matches!(&self.diagram, Some(Diagram::Converted { conversion, .. }) if conversion.program == text) {
            self.diagram = (self.error.is_some() && presence(text).is_some()).then_some(Diagram::Found(None));
        }
    }

    /// A text that is nothing but a diagram is converted without asking.
    fn convert_if_whole(&mut self, app: &AppContext) {
        if presence(self.document.text()) == Some(Presence::Whole) {
            self.convert(app, self.document.text().to_owned(), Answers::default());
        }
    }

    fn convert(&mut self, app: &AppContext, text: String, answers: Answers) {
        let conversion = match convert(&text, answers, app.language()) {
            Ok(conversion) => Box::new(conversion),
            Err(refusal) => {
                self.timer = None;
                self.compile(app);
                self.diagnose();
                self.diagram = Some(Diagram::Found(Some(refusal)));
                return;
            }
        };

        // An answer changes the same draft, and Undo still leads back to the diagram.
        let program = Program::new(&conversion.program, conversion.scenario.clone(), None);
        if matches!(&self.diagram, Some(Diagram::Converted { text: own, .. }) if *own == text && self.document.text() != text)
        {
            drafts::change(|drafts| self.document.edit(drafts, program.text.clone(), Input::Typing));
            self.show(app, program);
        } else {
            self.replace(app, program, self.running.clone());
        }
        drafts::change(|drafts| self.document.save(drafts));
        self.drafts = drafts::list(Kind::Program);
        self.diagram = Some(Diagram::Converted { text, answers, conversion });
    }

    fn diagnose(&mut self) {
        (self.errors, self.warnings) = match &self.error {
            Some(_) if self.diagram.is_some() => (Vec::new(), Vec::new()),
            Some(first) => (all_errors(self.document.text(), (**first).clone()), Vec::new()),
            None => {
                let warnings = warnings(&self.running, false);
                (Vec::from_iter(InputError::unsupported_line(&self.running)), warnings)
            }
        };
    }

    /// Shows an unedited example in the page's language.
    fn translate(&mut self, app: &AppContext) {
        let shown = self.document.text();
        let example = example_of(shown).filter(|_| drafts::choice(&self.drafts, shown).is_none());
        if let Some(text) = example.map(|example| example.text(app.language())).filter(|text| text != shown) {
            self.show(app, Program::new(&text, self.base.clone(), None));
        }
    }

    fn write_to_editor(&self) {
        if let Some(area) = self.area.cast::<HtmlTextAreaElement>() {
            editor::write(&area, self.document.text());
        }
    }

    fn show(&mut self, app: &AppContext, Program { text, scenario, name, notices }: Program) {
        self.notices = notices;
        self.drafts = drafts::list(Kind::Program);
        let is_example = example_of(&text).is_some() && drafts::choice(&self.drafts, &text).is_none();
        let link = self.link_of(&text, scenario.clone());
        self.document = if is_example { Document::example(link, text) } else { Document::new(link, text) };
        self.name = name;
        self.timer = None;
        self.base = scenario.clone();
        self.run(app, scenario);
        self.compile(app);
        self.diagnose();
        self.write_to_editor();
    }

    /// Shows another program, and offers to undo that. `before` is the scenario that was on the screen.
    fn replace(&mut self, app: &AppContext, program: Program, before: Scenario) {
        let text = self.document.text().to_owned();
        let before = Program { text, scenario: before, name: self.name.clone(), notices: self.notices.clone() };
        self.replaced = (before.text != program.text).then_some(before);
        self.show(app, program);
    }

    /// A text with the settings of its draft, or else with its default ones.
    fn program(&self, text: &str, link: Option<&str>) -> Program {
        let stored = drafts::find(Kind::Program, text).and_then(|draft| Link::read(&draft.link, CATALOGUE).ok());
        let own = || compile_in(text, CATALOGUE).ok().map(|protocol| long_enough(Scenario::of(protocol)));
        let scenario = stored.map(|link| link.scenario).or_else(own).unwrap_or_else(|| self.running.clone());
        Program::new(text, Scenario { version: scenario.protocol.version(), ..scenario }, link)
    }

    /// Shows the text of the run that a link has opened. The bare address opens the draft that was edited last.
    fn open_address(&mut self, app: &AppContext) {
        let before = std::mem::replace(&mut self.running, app.state.player.run.scenario.clone());
        let drafts = drafts::list(Kind::Program);
        let is_bare = is_bare_address();
        let program = match drafts.first().filter(|_| is_bare) {
            Some(latest) => self.program(&latest.text, None),
            None => {
                Program::new(linked_text(&app.state, &drafts), self.running.clone(), Some(&app.state.opened_address))
            }
        };
        self.replace(app, program, before);
        if is_bare {
            self.translate(app);
        }
    }

    /// Follows a change of the run, and stores its settings with the draft.
    fn follow_run(&mut self, app: &AppContext) {
        let scenario = app.state.with_hidden_edits(app.state.player.run.scenario.clone());
        let before = std::mem::replace(&mut self.running, scenario.clone());
        if text_of(&before) != text_of(&scenario) {
            return self.replace(app, Program::new(text_of(&scenario), scenario, None), before);
        }
        if !scenario.eq_with_assumptions(&before) {
            self.base = without_counterexample(&app.state.player);
            if self.is_current {
                self.diagnose();
            }
        }
        self.store_link(app);
    }

    fn store_link(&mut self, app: &AppContext) {
        let scenario = app.state.with_hidden_edits(without_counterexample(&app.state.player));
        let link = self.link_of(self.document.text(), scenario);
        if link != self.document.link() {
            drafts::change(|drafts| self.document.change_settings(drafts, link));
            self.drafts = drafts::list(Kind::Program);
        }
    }

    /// A file becomes a draft, unless it is an example.
    fn open(&mut self, app: &AppContext, Opened { name, text, link }: Opened) {
        self.replace(app, Program { name: Some(name), ..self.program(&text, link.as_deref()) }, self.running.clone());
        drafts::change(|drafts| self.document.save(drafts));
        self.drafts = drafts::list(Kind::Program);
        self.shows_program |= self.diagram.is_some();
        self.convert_if_whole(app);
    }

    fn choose(&mut self, app: &AppContext, choice: &str) {
        let example = examples().find(|example| example.file == choice).map(|example| example.text(app.language()));
        if let Some(text) = example.or_else(|| Some(drafts::chosen(Kind::Program, choice)?.text)) {
            self.replace(app, self.program(&text, None), self.running.clone());
        } else if choice == drafts::DELETE && drafts::delete(app, Kind::Program, self.document.text()) {
            let next = drafts::latest(Kind::Program).map_or_else(|| EXAMPLES[0].text(app.language()), |it| it.text);
            self.replaced = None;
            self.show(app, self.program(&next, None));
        } else {
            // Another tab may have changed the list.
            self.drafts = drafts::list(Kind::Program);
        }
    }

    fn undo(&mut self, app: &AppContext) {
        if let Some(program) = self.replaced.take() {
            self.show(app, program);
        }
    }

    fn edit(&mut self, context: &Context<Workspace>, Edit { text, input, is_composing }: Edit) {
        // The editor's own undo of a replacement brings the old run back too.
        if input == Input::Typing && self.replaced.as_ref().is_some_and(|program| program.text == text) {
            return self.undo(&context.props().app);
        }
        if is_mostly_replaced(self.document.text(), &text) {
            self.name = None;
        }
        drafts::change(|drafts| self.document.edit(drafts, text, input));
        self.drafts = drafts::list(Kind::Program);
        self.replaced = None;
        self.is_current = false;
        self.timer = None;
        self.errors = Vec::new();
        self.warnings = Vec::new();
        if !is_composing {
            self.send_later(context, COMPILE_DELAY_MS, Message::Compile);
        }
        if input == Input::Clipboard {
            self.convert_if_whole(&context.props().app);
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
        let scenario = &app.state.player.run.scenario;
        let mut workspace = Workspace {
            document: Document::new(PATH.to_owned(), String::new()),
            name: None,
            replaced: None,
            drafts: Vec::new(),
            is_current: true,
            error: None,
            errors: Vec::new(),
            warnings: Vec::new(),
            notices: Notices::default(),
            diagram: None,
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
        match file::receive(Some(context.link().callback(Message::Open))) {
            Some(opened) => workspace.open(app, opened),
            None => workspace.open_address(app),
        }
        // The user has not seen the text that this replaced.
        workspace.replaced = None;
        workspace
    }

    /// Follows a run that the rest of the page has changed: by a fault, a setting, a counterexample or a link.
    fn changed(&mut self, context: &Context<Workspace>, before: &AppProps) -> bool {
        let app = &context.props().app;
        let run = &app.state.player.run;
        if app.state.links_opened != before.app.state.links_opened {
            self.open_address(app);
        } else if *run != before.app.state.player.run {
            self.follow_run(app);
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
            Message::Edited(edit) => self.edit(context, edit),
            Message::Compile => {
                self.compile(app);
                self.send_later(context, ERROR_DELAY_MS - COMPILE_DELAY_MS, Message::Diagnose);
            }
            Message::Diagnose => self.diagnose(),
            Message::Fix => {
                if let Some(text) = self.errors.first().and_then(|error| fixed(self.document.text(), error)) {
                    self.edit(context, Edit { text, input: Input::Typing, is_composing: false });
                    self.write_to_editor();
                    editor::focus();
                }
            }
            Message::Convert => self.convert(app, self.document.text().to_owned(), Answers::default()),
            Message::Answer(answers) => {
                if let Some(Diagram::Converted { text, .. }) = &self.diagram {
                    self.convert(app, text.clone(), answers);
                }
            }
            Message::DismissNotices => {
                self.notices = Notices::default();
                self.store_link(app);
                editor::focus();
            }
            Message::Choose(choice) => self.choose(app, &choice),
            Message::Open(opened) => self.open(app, opened),
            Message::Save => file::save(self.name.as_deref().unwrap_or("program.py"), self.document.text()),
            Message::Restored => self.drafts = drafts::list(Kind::Program),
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
            self.listeners = Some(editor::listen(&area, &context.link().callback(Message::Edited)));
            self.write_to_editor();
            editor::load();
        }
        // The `selected` attribute has no effect once the user has chosen an option.
        let choice = self.choice();
        if let Some(list) = self.list.cast::<HtmlSelectElement>().filter(|list| list.value() != choice) {
            list.set_value(&choice);
        }
    }

    fn destroy(&mut self, _: &Context<Workspace>) {
        file::receive(None);
    }
}
