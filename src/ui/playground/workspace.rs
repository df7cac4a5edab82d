//! The playground's component. It connects [`Playground`], which has the rules, to the editor, the drafts and the page.

use super::drafts::{self, LocalStorage};
use super::editor::{self, Edit};
use super::file::{self, Opened};
use super::help::HelpPage;
use super::pane;
use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use faultline_link::Address;
use faultline_mermaid::Answers;
use faultline_scenario::program::{Error, InputError, PATH, Warning, all_errors, warnings};
use faultline_state::drafts::{Draft, Drafts, Input, Kind};
use faultline_state::exploring::command::Command;
use faultline_state::playground::{Playground, example_of, examples};
use faultline_state::program::fixed;
use faultline_state::{Action, Route};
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
    ShowDiagram,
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

pub struct Workspace {
    pub playground: Playground,
    pub drafts: Vec<Draft>,
    /// The one that is open.
    pub draft: Option<Draft>,
    /// These two are empty during typing, and otherwise those of the text as it is now.
    pub errors: Vec<Error>,
    pub warnings: Vec<Warning>,
    pub shows_program: bool,
    pub help: Option<HelpPage>,
    pub area: NodeRef,
    pub list: NodeRef,
    timer: Option<Timeout>,
    listeners: Option<[EventListener; 2]>,
}

/// Whether the address names the playground, but no program and no run.
fn is_bare_address() -> bool {
    let address = Address::of(&environment::fragment());
    address.path().text() == PATH && address.pairs().all(|pair| ["lang", "theme"].contains(&pair.key.text()))
}

impl Workspace {
    /// The text's value in the list of programs; empty if it is neither a draft nor an example.
    pub fn choice(&self) -> String {
        let example = || example_of(self.playground.text()).map_or("", |it| it.file).to_owned();
        self.draft.as_ref().map_or_else(example, drafts::value)
    }

    /// Whether the text is only a link's.
    pub fn is_foreign(&self) -> bool {
        self.choice().is_empty() && !self.playground.text().trim().is_empty() && self.playground.mermaid.is_none()
    }

    /// Makes a change, and brings the rest of the page and the list of drafts up to date.
    fn change(&mut self, app: &AppContext, change: impl FnOnce(&mut Playground, &mut Drafts<LocalStorage>)) {
        drafts::change(|drafts| {
            change(&mut self.playground, drafts);
            self.drafts = drafts.list(Kind::Program);
            self.draft = self.playground.draft(drafts);
        });
        for action in self.playground.actions(&app.dispatcher.state()) {
            app.dispatcher.emit(action);
        }
    }

    /// The same for a change that puts another text into the editor.
    fn show(&mut self, app: &AppContext, change: impl FnOnce(&mut Playground, &mut Drafts<LocalStorage>)) {
        self.change(app, change);
        self.show_text();
    }

    fn show_text(&mut self) {
        self.timer = None;
        self.diagnose();
        if let Some(area) = self.area.cast::<HtmlTextAreaElement>() {
            editor::write(&area, self.playground.text());
        }
    }

    fn diagnose(&mut self) {
        let playground = &self.playground;
        self.errors = Vec::new();
        self.warnings = Vec::new();
        match (&playground.error, playground.run()) {
            (Some(first), _) if playground.mermaid.is_none() => {
                self.errors = all_errors(playground.text(), (**first).clone());
            }
            (None, Some(run)) => {
                self.warnings = warnings(run, false);
                self.errors.extend(InputError::unsupported_line(run));
            }
            _ => {}
        }
    }

    fn open(&mut self, app: &AppContext, Opened { name, text }: Opened) {
        self.show(app, |playground, drafts| playground.open_file(drafts, name, &text));
        self.shows_program |= self.playground.mermaid.is_some();
    }

    fn choose(&mut self, app: &AppContext, choice: &str) {
        if let Some(example) = examples().find(|example| example.file == choice) {
            self.show(app, |playground, drafts| playground.open_example(drafts, example));
        } else if let Some(draft) = drafts::chosen(Kind::Program, choice) {
            self.show(app, |playground, drafts| playground.open(drafts, draft.content));
        } else if choice == drafts::DELETE && drafts::delete(app, self.draft.clone()) {
            self.show(app, Playground::open_next);
        } else {
            // Another tab may have changed the list.
            self.change(app, |_, _| {});
        }
    }

    fn edit(&mut self, context: &Context<Workspace>, Edit { text, input, is_composing }: Edit) {
        self.change(&context.props().app, |playground, drafts| playground.edit(drafts, text.clone(), input));
        // A diagram has been converted.
        if self.playground.text() != text {
            return self.show_text();
        }

        self.timer = None;
        self.errors = Vec::new();
        self.warnings = Vec::new();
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
        let is_bare = is_bare_address();
        let mut workspace = Workspace {
            playground: drafts::change(|drafts| Playground::new(drafts, &app.state, is_bare)),
            drafts: Vec::new(),
            draft: None,
            errors: Vec::new(),
            warnings: Vec::new(),
            // A link to a run opens on the run.
            shows_program: is_bare || app.state.route != Route::Scenario,
            help: None,
            area: NodeRef::default(),
            list: NodeRef::default(),
            timer: None,
            listeners: None,
        };
        match file::receive(Some(context.link().callback(Message::Open))) {
            Some(opened) => workspace.open(app, opened),
            None => workspace.show(app, |_, _| {}),
        }
        workspace
    }

    fn changed(&mut self, context: &Context<Workspace>, before: &AppProps) -> bool {
        let app = &context.props().app;
        let before = &before.app.state;
        let is_new_run = app.state.player.run != before.player.run;
        if is_new_run || app.state.acts != before.acts {
            let text = self.playground.text().to_owned();
            self.change(app, |playground, drafts| playground.follow(drafts, before, &app.state, is_bare_address()));
            if self.playground.text() != text {
                self.show_text();
            } else if is_new_run && self.timer.is_none() && self.playground.is_current {
                self.diagnose();
            }
        }

        // The result leads to the run, whichever tab it has covered.
        if app.state.default_search().is_some_and(|search| search.is_in_front) {
            self.shows_program = false;
        }
        self.shows_program |= app.state.links_opened != before.links_opened && self.playground.run().is_none();
        true
    }

    fn update(&mut self, context: &Context<Workspace>, message: Message) -> bool {
        let app = &context.props().app;
        match message {
            Message::Edited(edit) => self.edit(context, edit),
            Message::Compile => {
                self.change(app, Playground::compile);
                self.send_later(context, ERROR_DELAY_MS - COMPILE_DELAY_MS, Message::Diagnose);
            }
            Message::Diagnose => {
                self.timer = None;
                self.diagnose();
            }
            Message::Fix => {
                if let Some(text) = self.errors.first().and_then(|error| fixed(self.playground.text(), error)) {
                    self.show(app, |playground, drafts| {
                        playground.edit(drafts, text, Input::Typing);
                        playground.compile(drafts);
                    });
                    editor::focus();
                }
            }
            Message::Convert => self.show(app, Playground::convert),
            Message::Answer(answers) => self.show(app, |playground, drafts| playground.answer(drafts, answers)),
            Message::ShowDiagram => {
                self.show(app, Playground::show_diagram);
                editor::focus();
            }
            Message::DismissNotices => {
                self.change(app, |playground, drafts| playground.dismiss_notices(drafts, &app.state));
                editor::focus();
            }
            Message::Choose(choice) => self.choose(app, &choice),
            Message::Open(opened) => self.open(app, opened),
            Message::Save => file::save(self.playground.name().unwrap_or("program.py"), self.playground.text()),
            Message::Restored => self.change(app, |_, _| {}),
            Message::Undo => {
                self.show(app, Playground::undo);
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
            editor::write(&area, self.playground.text());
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
