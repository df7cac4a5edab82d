//! The page's state: the document, its latest answer and what is selected in it.

use super::checker::{Checker, Outcome};
use super::document::Document;
use super::{PAGE_ID, answer, long_file, pane, proposal};
use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use crate::ui::playground::drafts;
use crate::ui::playground::editor::{self, Edit};
use crate::ui::style_sheet::style_sheet;
use faultline_picture::sql::Headline;
use faultline_sql::answer::{Finding, Run, Step};
use faultline_sql::reading::{Proposal, Section};
use faultline_sql::{Answer, Error, Example, Isolation, Link, NO_DEADLOCK, Options, SOURCE_BYTES_MAX};
use faultline_state::Action;
use faultline_state::address::{self, SQL};
use faultline_state::drafts::{Input, Kind};
use faultline_state::shared::Shared;
use faultline_text::Text;
use gloo::events::EventListener;
use js_sys::Uint8Array;
use web_sys::HtmlTextAreaElement;
use yew::html::Scope;
use yew::prelude::*;

const QUESTION: Text = Text::new("Can these transactions deadlock?", "这些事务会死锁吗？");
/// Where `static/sql.css` puts the answer under the editor.
const STACKED: &str = "(max-width: 999px)";

pub enum Message {
    Edited(Edit),
    /// The text of a file.
    Opened(String),
    /// Adds the sessions that were drafted from a log to the text, and checks it.
    AppendDraft,
    /// The value of an entry in the list of examples and drafts.
    Choose(String),
    /// Moves the proposed statement at this position.
    Move(usize, Section),
    /// Replaces the text with its proposed reading, and checks that.
    Adopt,
    /// Replaces the text with one that has an advice's statements, and checks that.
    TryFix(String),
    /// Undoes either.
    Restore,
    SetOptions(Options),
    /// Checks this text at another level, which the next text does not inherit.
    TryLevel(Isolation),
    Check,
    Stop,
    Responded(Option<Uint8Array>),
    ShowProperty(String),
    SelectStep(usize),
    ToggleAllSteps,
}

pub struct Workspace {
    pub(super) document: Document,
    pub(super) checker: Checker,
    /// The latest outcome, and what was checked.
    checked: Option<(Link, Shared<Outcome>)>,
    /// The user's choices in the answer.
    property: Option<String>,
    step: Option<usize>,
    pub(super) shows_all_steps: bool,
    /// The proposed reading, if the user has changed it. The answer is not about this one.
    pub(super) moved: Option<Proposal>,
    /// The statement whose list gets the focus back, because a move renders it in another place.
    last_moved: Option<usize>,
    /// The text and the options that the page has replaced, until the new text is edited.
    pub(super) original: Option<(Link, Replacement)>,
    /// The address that stands for the document.
    address: String,
    pub(super) area: NodeRef,
    listeners: Option<[EventListener; 2]>,
}

#[derive(Clone, Copy)]
pub(super) enum Replacement {
    Reading,
    Fix,
}

/// What the page shows of an answer.
pub(super) struct Shown<'a> {
    pub link: &'a Link,
    pub outcome: &'a Shared<Outcome>,
    pub answer: &'a Answer,
    pub finding: &'a Finding,
    pub run: &'a Run,
    pub selected: usize,
}

impl Shown<'_> {
    pub fn step(&self) -> Option<&Step> {
        self.run.steps.get(self.selected)
    }

    pub fn session(&self, position: usize) -> String {
        self.answer.sessions.get(position).cloned().unwrap_or_default()
    }
}

/// What every part of the page is rendered from.
pub(super) struct View<'a> {
    pub app: &'a AppContext,
    pub workspace: &'a Workspace,
    pub scope: &'a Scope<Workspace>,
}

impl View<'_> {
    pub fn say(&self, english: &'static str, chinese: &'static str) -> String {
        self.app.text(&Text::new(english, chinese))
    }

    /// A callback that changes the options, and checks again.
    pub fn change<E: 'static>(&self, change: impl Fn(&mut Options, E) + 'static) -> Callback<E> {
        let options = self.workspace.document.link.options.clone();
        self.scope.callback(move |event| {
            let mut options = options.clone();
            change(&mut options, event);
            Message::SetOptions(options)
        })
    }
}

impl Workspace {
    pub(super) fn shown(&self) -> Option<Shown<'_>> {
        let (link, outcome) = self.checked.as_ref()?;
        let answer = Result::as_ref(outcome).ok()?;
        // A log asks about its deadlock.
        let property = self.property.as_deref().or(answer.reproduction.as_ref().map(|_| NO_DEADLOCK));
        let chosen = answer.findings.iter().find(|finding| Some(finding.property.as_str()) == property);
        let finding = chosen.or(answer.headline())?;
        let run = answer.run(finding);
        Some(Shown { link, outcome, answer, finding, run, selected: self.step.unwrap_or(run.key_step) })
    }

    pub(super) fn errors(&self) -> &[Error] {
        self.checked.as_ref().and_then(|(_, outcome)| Result::as_ref(outcome).err()).map_or(&[], Vec::as_slice)
    }

    /// Whether the outcome is that of the document as it is now.
    pub(super) fn is_current(&self) -> bool {
        self.checked.as_ref().is_some_and(|(link, _)| *link == self.document.link)
    }

    fn open_address(&mut self, app: &AppContext) {
        self.address = address::of(&app.state);
        match Document::of_link(&self.address, app.language()) {
            Ok(document) => self.open(document),
            Err(error) => {
                self.checker.stop();
                self.checked = Some((self.document.link.clone(), Shared::new(Err(vec![error]))));
            }
        }
    }

    /// The document to open for an entry of the list, which may delete the open one.
    fn chosen(&self, app: &AppContext, choice: &str) -> Option<Document> {
        if choice == drafts::DELETE && drafts::delete(app, drafts::find(Kind::Sql, &self.document.link.source)) {
            return Document::of_link(SQL, app.language()).ok();
        }
        let example = Example::named(choice).map(|example| Document::new(example.link(app.language())));
        example.or_else(|| drafts::chosen(Kind::Sql, choice).map(Document::of_draft))
    }

    fn open(&mut self, document: Document) {
        self.document = document;
        self.checked = None;
        self.forget_choices();
        self.checker.start(&self.document.link);
    }

    fn edit(&mut self, text: String, input: Input) {
        self.document.edit(text, input);
        self.forget_choices();
    }

    fn append_draft(&mut self, app: &AppContext) {
        if let Some(draft) = self.current().and_then(|answer| answer.reproduction.as_ref()?.draft.as_ref()) {
            self.edit(format!("{}\n{}", self.document.link.source.trim_end(), app.text(draft)), Input::Typing);
        }
    }

    fn rewrite(&mut self, Link { source, options, .. }: Link) {
        self.document.rewrite(source, options);
        self.forget_choices();
        self.checker.start(&self.document.link);
    }

    /// They were about another text.
    fn forget_choices(&mut self) {
        self.property = None;
        self.moved = None;
        self.original = None;
    }

    /// The answer, if it is that of the document as it is now.
    fn current(&self) -> Option<&Answer> {
        self.shown().filter(|_| self.is_current()).map(|shown| shown.answer)
    }

    fn move_statement(&mut self, position: usize, section: Section) -> Option<()> {
        let proposed = self.current()?.proposal.as_ref()?;
        let mut reading = self.moved.as_ref().unwrap_or(proposed).clone();
        reading.statements.get_mut(position)?.section = section;

        self.moved = (reading != *proposed).then_some(reading);
        self.last_moved = Some(position);
        Some(())
    }

    fn adopt(&mut self) -> Option<()> {
        let answer = self.current()?;
        let original = self.document.link.clone();
        let text = self.moved.as_ref().or(answer.proposal.as_ref())?.sql();

        // The prose that is left out may have named the engine or the level.
        let mut options = original.options.clone();
        if answer.other_engine.is_none() {
            options.engine = Some(answer.engine);
        }
        if answer.isolation != answer.engine.default_isolation() {
            options.isolation = Some(answer.isolation);
        }

        self.rewrite(Link::new(text, options));
        self.original = Some((original, Replacement::Reading));
        Some(())
    }

    fn try_fix(&mut self, text: String) -> Option<()> {
        let original = self.document.link.clone();
        let options = original.options.of_fix(self.current()?);
        self.rewrite(Link::new(text, options));
        self.original = Some((original, Replacement::Fix));
        // The fix is for the deadlock. A worse verdict of another property is shown beside it.
        self.property = Some(NO_DEADLOCK.to_owned());
        Some(())
    }

    /// Checks again with other options.
    fn change_options(&mut self, app: &AppContext, change: impl FnOnce(&mut Document)) {
        // The new options may fix the shown violation. A property that holds must not hide a new one.
        let shown = self.shown().filter(|shown| self.is_current() && shown.finding.counterexample.is_some());
        self.property = shown.map(|shown| shown.finding.property.clone());
        change(&mut self.document);
        self.checker.start(&self.document.link);
        self.write_address(app);
    }

    /// Puts the document into the address. An embed keeps its author's link.
    fn write_address(&mut self, app: &AppContext) {
        if app.state.frame.embedded {
            return;
        }

        let mut link = self.document.link.clone();
        link.options.date = self.current().and_then(|answer| answer.date).or(link.options.date);
        // The bare address opens the draft that was edited last.
        let address = if link.source.len() > SOURCE_BYTES_MAX { SQL.to_owned() } else { link.to_string() };
        self.address.clone_from(&address);
        app.dispatcher.emit(Action::Visit(address));
    }
}

impl Component for Workspace {
    type Message = Message;
    type Properties = AppProps;

    fn create(context: &Context<Workspace>) -> Workspace {
        let mut workspace = Workspace {
            document: Document::new(Link::new("", Options::default())),
            checker: Checker::new(context.link().callback(Message::Responded)),
            checked: None,
            property: None,
            step: None,
            shows_all_steps: false,
            moved: None,
            last_moved: None,
            original: None,
            address: String::new(),
            area: NodeRef::default(),
            listeners: None,
        };
        workspace.open_address(&context.props().app);
        long_file::receive(Some(context.link().callback(Message::Opened)));
        workspace
    }

    fn destroy(&mut self, _: &Context<Workspace>) {
        long_file::receive(None);
    }

    fn changed(&mut self, context: &Context<Workspace>, before: &AppProps) -> bool {
        let app = &context.props().app;
        if app.state.route != before.app.state.route && address::of(&app.state) != self.address {
            self.open_address(app);
        } else if app.language() != before.app.language()
            && let Some(example) = self.document.example()
        {
            self.document.translate(example, app.language());
            self.checker.start(&self.document.link);
        }
        true
    }

    fn update(&mut self, context: &Context<Workspace>, message: Message) -> bool {
        let app = &context.props().app;
        match message {
            Message::Edited(Edit { text, input, .. }) => {
                self.checker.stop();
                self.edit(text, input);
                self.write_address(app);
            }
            Message::Opened(text) => {
                let document = Document::new(Link::new(text, Options::default()));
                document.save();
                self.open(document);
                self.write_address(app);
            }
            Message::AppendDraft => {
                self.append_draft(app);
                self.checker.start(&self.document.link);
                self.write_address(app);
                editor::focus();
            }
            Message::Choose(choice) => {
                if let Some(document) = self.chosen(app, &choice) {
                    self.open(document);
                    self.write_address(app);
                }
            }
            Message::Move(position, section) => return self.move_statement(position, section).is_some(),
            Message::Adopt => {
                if self.adopt().is_some() {
                    self.write_address(app);
                    environment::go_to(answer::ID);
                }
            }
            Message::TryFix(text) => {
                if self.try_fix(text).is_some() {
                    self.write_address(app);
                    environment::go_to(answer::ID);
                }
            }
            Message::Restore => {
                if let Some((original, _)) = self.original.take() {
                    self.rewrite(original);
                    self.write_address(app);
                    environment::go_to(answer::ID);
                }
            }
            Message::SetOptions(options) => self.change_options(app, |document| document.set_options(options)),
            Message::TryLevel(level) => {
                // Sessions that are drafted again at that level would only fail to reproduce the log.
                if !app.state.frame.embedded {
                    self.append_draft(app);
                }
                self.change_options(app, |document| document.try_level(level));
            }
            Message::Check => {
                self.checker.start(&self.document.link);
                if environment::matches(STACKED) && !environment::is_framed() {
                    environment::go_to(answer::ID);
                }
            }
            Message::Stop => self.checker.stop(),
            Message::Responded(response) => {
                if let Some(outcome) = self.checker.receive(response) {
                    self.checked = Some((self.document.link.clone(), Shared::new(outcome)));
                    self.step = None;
                    // The address must give this answer on any later day.
                    if self.current().is_some_and(|answer| answer.date.is_some()) {
                        self.write_address(app);
                    }
                }
            }
            Message::ShowProperty(property) => {
                self.property = Some(property);
                self.step = None;
            }
            Message::SelectStep(step) => self.step = Some(step),
            Message::ToggleAllSteps => {
                self.shows_all_steps = !self.shows_all_steps;
                self.step = None;
            }
        }
        true
    }

    fn view(&self, context: &Context<Workspace>) -> Html {
        let app = &context.props().app;
        let view = View { app, workspace: self, scope: context.link() };
        let question = self.shown().map_or(QUESTION, |shown| Headline::of(shown.answer, shown.finding).question);
        html! {
            <main class="page sql-page" id={PAGE_ID}>
                { style_sheet("playground") }
                { style_sheet("sql") }
                <h1 class="question">{ app.text(&question) }</h1>
                if !app.state.frame.embedded { { pane::documents(&view) }{ pane::pane(&view) } }
                { answer::answer(&view) }
            </main>
        }
    }

    fn rendered(&mut self, context: &Context<Workspace>, _: bool) {
        if let Some(statement) = self.last_moved.take() {
            environment::focus(&proposal::list_id(statement));
        }

        let Some(area) = self.area.cast::<HtmlTextAreaElement>() else {
            self.listeners = None;
            return;
        };
        editor::write(&area, &self.document.link.source);
        if self.listeners.is_none() {
            self.listeners = Some(editor::listen(&area, &context.link().callback(Message::Edited)));
            editor::load();
        }
    }
}
