//! Live: the running system with its verdict, captions, toolbar and playback controls.
//!
//! It renders when playback reaches an event. Between events, each frame only updates the [`Canvas`] and the clock.
//!
//! | Layer | Folder | Job |
//! | --- | --- | --- |
//! | Model | `crates/figure/src/live/` | the pace, the moment at an event, controls and their edits, tries |
//! | | `crates/figure/src/ownership.rs`, `load.rs` | each message's owner; each request's age, and the chart |
//! | Picture | `crates/picture/src/live/` | the layout, and each frame as a list of keyed sprites |
//! | State | `crates/state/src/live/` | the commands, and the playhead between two events |
//! | View | here | the DOM, in which a frame only moves sprites, and an event rewrites those that differ |
//!
//! A button is enabled if its operation has an effect on a copy of the simulator.

mod announcer;
mod bookmark;
mod canvas;
mod commentary;
mod composed;
mod gesture;
mod guide;
mod menu;
mod toolbar;
mod transport;
mod visibility;

use super::context::{AppContext, Dialog};
use super::environment;
use super::faults::targets::FLOW_ID;
use super::resize::ResizeListener;
use canvas::{Canvas, Shown};
pub use composed::{COMPOSED_ID, estimated_height};
use faultline_figure::composition::{ControlKind, Try};
use faultline_figure::live::{Guide, Input};
use faultline_picture::live::Key;
use faultline_scenario::link::Picture;
use faultline_sim::trace::NodeId;
use faultline_state::Action;
use faultline_state::live::{Command, LeftTry, Playback, Tools, words};
use gesture::{Gesture, Press};
use gloo::render::{AnimationFrame, request_animation_frame};
use menu::Menu;
use std::cell::Cell;
use transport::Transport;
use visibility::{Visibility, VisibilityListener};
use web_sys::Element;
use yew::html::Scope;
use yew::prelude::*;

/// Longer frames are clamped, so that a background tab does not jump ahead.
const FRAME_MS_MAX: f64 = 100.0;

thread_local! {
    /// The try that was in progress when another picture took Live's place.
    static LEFT_TRY: Cell<Option<LeftTry>> = const { Cell::new(None) };
}

/// Where Live is shown, which decides what it has besides its picture.
#[derive(Clone, PartialEq)]
pub enum Look {
    /// With all its controls.
    Page,
    /// The same in the editor, while a try is recorded.
    Recording,
    /// With only what its author has listed.
    Composed,
    /// The same in the editor. A node that is moved gives the IDs in each lane.
    Preview(Callback<Vec<Vec<String>>>),
}

impl Look {
    fn is_composed(&self) -> bool {
        matches!(self, Look::Composed | Look::Preview(_))
    }

    fn is_in_editor(&self) -> bool {
        matches!(self, Look::Recording | Look::Preview(_))
    }
}

#[derive(PartialEq, Properties)]
pub struct LiveProps {
    pub app: AppContext,
    pub look: Look,
}

impl LiveProps {
    /// Whether a node, a link or a message has a menu of faults.
    fn takes_taps(&self) -> bool {
        let is_listed = !self.look.is_composed() || self.app.state.player.run.composition().has(&ControlKind::Tap);
        is_editable(&self.app) && is_listed
    }
}

/// Live on a page, on a slide or in an embed. Only one can have the playhead, so it is empty while the editor shows its own.
pub fn stage(app: &AppContext) -> Html {
    let look = if app.state.is_composed() { Look::Composed } else { Look::Page };
    let slide = app.state.stage.as_ref().and_then(|stage| stage.scene).unwrap_or(0);
    let key = 2 * slide + usize::from(look.is_composed());
    html! {
        <div class="live-stage">
            if app.dialog != Some(Dialog::FigureEditor) { <Live {key} app={app.clone()} {look} /> }
        </div>
    }
}

pub struct Live {
    playback: Playback,
    canvas: Canvas,
    /// Of the run beside it, in a composed pair.
    second_canvas: Canvas,
    transport: Transport,
    mode: Mode,
    press: Option<Press>,
    /// Whether the last press drew a line. The click that follows it selects nothing.
    has_drawn: bool,
    visibility: Visibility,
    /// How often a try's buttons have been pressed.
    guide_presses: u32,
    /// Whether the list of recent events is open.
    shows_events: bool,
    /// Whether the last render had a try's sentence and buttons.
    is_guided: bool,
    is_pair: bool,
    /// What the reader has made of the key's field.
    typed_key: Option<String>,
    /// The pending frame, and the time of the previous one while the clock runs.
    frame: Option<AnimationFrame>,
    previous_ms: Option<f64>,
    root: NodeRef,
    _listeners: (Option<ResizeListener>, Option<VisibilityListener>),
}

/// The clock runs only while the user is watching, so that a choice applies to the moment that they saw.
enum Mode {
    Watching,
    Choosing(Menu),
    /// The nodes that are picked for one side of a partition.
    Picking(Vec<NodeId>),
}

#[derive(Clone)]
pub enum Message {
    Frame(f64),
    Resized,
    Visible(Visibility),
    Scrub(f64),
    Gesture(Gesture),
    /// Opens the menu of the tool with this index.
    OpenTool(usize),
    PickSide,
    LookUp(String),
    Apply(Input),
    PlayOrPause,
    /// Starts the try with this index.
    StartTry(usize),
    /// Does what the current try asks for.
    Proceed,
    LeaveTry,
    /// Follows the message of any button below a try's sentence.
    GuidePressed,
    ToggleEvents,
    Dismiss,
    Dispatch(Action),
}

/// What the parts of the view are rendered from.
struct Parts<'a> {
    app: &'a AppContext,
    is_composed: bool,
    /// Whether it is an embed or its preview, which have no page around them.
    is_alone: bool,
    link: &'a Scope<Live>,
    playback: &'a Playback,
    mode: &'a Mode,
    shows_events: bool,
    typed_key: Option<&'a str>,
}

impl Parts<'_> {
    fn tries(&self) -> &[Try] {
        let state = &self.app.state;
        // The preview is composed even before the first change.
        if self.is_composed && !state.player.run.is_composed() { &[] } else { state.tries() }
    }

    fn on_click(&self, message: Option<Message>) -> Callback<MouseEvent> {
        self.link.batch_callback(move |_| message.clone())
    }
}

/// An interleaving has no times at which to inject anything.
fn is_editable(app: &AppContext) -> bool {
    !app.state.frame.read_only && app.state.player.run.scenario.schedule.is_none()
}

impl Component for Live {
    type Message = Message;
    type Properties = LiveProps;

    fn create(context: &Context<Live>) -> Live {
        let state = &context.props().app.state;
        let look = &context.props().look;
        let mut playback = Playback::with(if look.is_composed() { Tools::Listed } else { Tools::All }, &state.player);
        let dispatcher = &context.props().app.dispatcher;
        if matches!(look, Look::Preview(_)) && Guide::opening(&state.player.run).is_some() {
            // The preview opens as the embed does.
            if let Some(action) = playback.open_first_try() {
                dispatcher.emit(action);
            }
        } else if look.is_in_editor() {
            playback.leave_try();
            // What a sandbox has played by itself is no part of the author's figure.
            if state.player.history.is_demonstration() {
                dispatcher.emit(Action::Live(Command::StartBlank));
            }
        } else if let Some(left) = LEFT_TRY.take()
            && (state.picture == Some(Picture::Live) || look.is_composed())
        {
            playback.return_to(left);
        } else {
            bookmark::reopen(&context.props().app, &mut playback);
        }

        playback.move_beside();

        Live {
            playback,
            canvas: Canvas::default(),
            second_canvas: Canvas::default(),
            transport: Transport::default(),
            mode: Mode::Watching,
            press: None,
            has_drawn: false,
            visibility: Visibility::Whole,
            guide_presses: 0,
            shows_events: false,
            is_guided: false,
            is_pair: false,
            typed_key: None,
            frame: None,
            previous_ms: None,
            root: NodeRef::default(),
            _listeners: (None, None),
        }
    }

    fn destroy(&mut self, _: &Context<Live>) {
        LEFT_TRY.set(self.playback.left_try());
    }

    fn changed(&mut self, context: &Context<Live>, before: &LiveProps) -> bool {
        let player = &context.props().app.state.player;
        if player.run != before.app.state.player.run {
            self.mode = Mode::Watching;
            self.press = None;
        }
        if player.author != before.app.state.player.author {
            self.typed_key = None;
        }
        self.playback.follow(player);
        self.playback.move_beside();
        true
    }

    fn update(&mut self, context: &Context<Live>, message: Message) -> bool {
        let app = &context.props().app;
        let starts_playing = matches!(message, Message::StartTry(_) | Message::GuidePressed | Message::PlayOrPause);
        if let Some(root) = self.root.cast::<Element>().filter(|_| starts_playing && self.is_cut_off()) {
            root.scroll_into_view_with_bool(false);
        }

        match message {
            Message::Frame(now_ms) => {
                let was_waiting = self.playback.waiting_at().is_some();
                self.tick(context, now_ms);
                return self.playback.move_beside() || self.playback.waiting_at().is_some() != was_waiting;
            }
            Message::Resized => self.measure(context),
            Message::Visible(visibility) if visibility == self.visibility => return false,
            Message::Visible(visibility) => self.visibility = visibility,
            Message::GuidePressed => self.guide_presses += 1,
            Message::Scrub(position_ms) => {
                if let Some(action) = self.playback.seek(position_ms) {
                    app.dispatcher.emit(action);
                }
                app.dispatcher.emit(Action::Pause);
            }
            Message::Gesture(gesture) => return gesture::handle(self, context, &gesture),
            Message::OpenTool(index) => self.open(Menu::of_tool(&self.playback, index)),
            Message::LookUp(key) => self.typed_key = Some(key),
            Message::PickSide => self.mode = Mode::Picking(Vec::new()),
            Message::Apply(input) => {
                self.dismiss();
                app.dispatcher.emit(self.playback.input(input));
            }
            Message::PlayOrPause => app.dispatcher.emit(self.playback.play_or_pause(&app.state.player)),
            Message::StartTry(index) => {
                self.dismiss();
                self.typed_key = Some(String::new());
                app.dispatcher.emit(self.playback.start_try(index));
            }
            Message::Proceed => app.dispatcher.emit(self.playback.proceed()),
            Message::LeaveTry => {
                self.playback.leave_try();
                app.dispatcher.emit(Action::Live(Command::LeaveTry));
                environment::focus(FLOW_ID);
            }
            Message::ToggleEvents => self.shows_events ^= true,
            Message::Dismiss => self.dismiss(),
            Message::Dispatch(action) => app.dispatcher.emit(action),
        }
        self.playback.move_beside();
        true
    }

    fn view(&self, context: &Context<Live>) -> Html {
        let app = &context.props().app;
        let link = context.link();
        let is_composed = context.props().look.is_composed();
        let parts = Parts {
            app,
            is_composed,
            is_alone: app.state.frame.embedded || context.props().look.is_in_editor(),
            link,
            playback: &self.playback,
            mode: &self.mode,
            shows_events: self.shows_events,
            typed_key: self.typed_key.as_deref(),
        };
        let on_pointer = link.callback(|event| Message::Gesture(Gesture::Pointer(event)));
        let can_dismiss = !matches!(self.mode, Mode::Watching);
        let on_key = link.batch_callback(move |event| Gesture::of_key(&event, can_dismiss).map(Message::Gesture));
        let is_bare = app.state.frame.only.is_some();

        // For a moment it covers the buttons, so that the second tap of a double tap does not press what has come there.
        let shield = html! { if self.guide_presses > 0 { <div key={self.guide_presses} class="live-shield"></div> } };
        let picture = html! {
            <div id={FLOW_ID} class="live-picture" tabindex="0" role="group" aria-label={app.text(&words::PICTURE)}
                data-event={app.state.player.cursor.to_string()}
                onpointerdown={&on_pointer} onpointermove={self.press.as_ref().map(|_| on_pointer.clone())}
                onpointerup={&on_pointer} onpointercancel={&on_pointer}
                onclick={link.callback(|event| Message::Gesture(Gesture::Click(event)))}>
                { self.canvas.view(self.press.as_ref().and_then(Press::line)) }
            </div>
        };
        if is_composed {
            return html! {
                <div ref={&self.root} id={COMPOSED_ID} class="live-view composed" onkeydown={on_key}>
                    { composed::view(&parts, [picture, self.second_canvas.view(None)], &self.transport) }
                    { shield }
                    if let Mode::Choosing(menu) = &self.mode { { menu.view(&parts) } }
                </div>
            };
        }

        html! {
            <div ref={&self.root} class={classes!("live-view", is_editable(app).then_some("editable"), is_bare.then_some("picture-only"))} onkeydown={on_key}>
                if !parts.tries().is_empty() && context.props().look == Look::Page { { guide::tabs(&parts) } }
                { picture }
                if let Some(index) = self.playback.current_try() {
                    { guide::view(&parts, index) }
                } else if !is_bare {
                    { commentary::status(&parts) }
                    { commentary::captions(&parts) }
                    if is_editable(app) { { toolbar::view(&parts) } }
                }
                if !is_bare { { self.transport.view(&parts) } }
                { shield }
                if let Mode::Choosing(menu) = &self.mode { { menu.view(&parts) } }
            </div>
        }
    }

    fn rendered(&mut self, context: &Context<Live>, is_first: bool) {
        if is_first {
            let resized = context.link().callback(|()| Message::Resized);
            let visible = context.link().callback(Message::Visible);
            self._listeners = (
                ResizeListener::new(self.canvas.container(), move || resized.emit(())),
                self.root.cast::<Element>().and_then(|root| VisibilityListener::new(&root, visible)),
            );
            self.canvas.measure();
        }

        // The picture is lower beside the free controls. It must not be drawn at its old size first.
        let has_changed =
            std::mem::replace(&mut self.is_guided, self.playback.current_try().is_some()) != self.is_guided;
        let is_pair = self.playback.beside().is_some();
        let is_stale = context.props().look.is_composed()
            && (!self.canvas.is_fitted_to(&context.props().app)
                || std::mem::replace(&mut self.is_pair, is_pair) != is_pair);
        if has_changed || is_stale {
            self.measure(context);
        }
        self.follow(context);
        self.draw(context);
        if !context.props().look.is_in_editor() {
            bookmark::keep(&context.props().app, &self.playback);
        }
        if let Some((node, by)) = self.press.as_ref().and_then(Press::dragged) {
            self.canvas.drag(node, by);
        }
        self.canvas.highlight(match &self.mode {
            Mode::Picking(side) => side.iter().copied().map(Key::Node).collect(),
            _ => Vec::from_iter(self.playback.waiting_at().and_then(|stop| stop.message).map(Key::Message)),
        });
        if let Mode::Choosing(menu) = &mut self.mode {
            menu.show(&self.root);
        }
    }
}

impl Live {
    fn is_running(&self, context: &Context<Live>) -> bool {
        let LiveProps { app, look } = context.props();
        let player = &app.state.player;
        let is_covered = app.state.shares && !look.is_in_editor();
        let is_visible =
            self.visibility != Visibility::Hidden && !(self.is_cut_off() && self.playback.current_try().is_some());
        let is_watched = is_visible && self.press.is_none() && matches!(self.mode, Mode::Watching) && !is_covered;
        player.playing && !player.behind && is_watched && !self.playback.is_idle(player)
    }

    /// A try then waits, because its picture means little without its sentence.
    fn is_cut_off(&self) -> bool {
        self.visibility == Visibility::Partial
    }

    /// A composed picture is as tall as it needs. Any other fills its room.
    fn measure(&mut self, context: &Context<Live>) {
        if context.props().look.is_composed() {
            self.second_canvas.set_height(self.canvas.fit_height(&context.props().app));
            self.second_canvas.measure();
        }
        self.canvas.measure();
    }

    fn follow(&mut self, context: &Context<Live>) {
        let props @ LiveProps { app, look } = context.props();
        let is_playing = self.is_running(context);
        let own = Shown {
            run: &app.state.player.run,
            scene: &app.state.player.scene,
            moment: self.playback.moment(),
            outcome: self.playback.outcome(),
            language: app.language(),
            typed_key: self.typed_key.as_deref(),
            has_buttons: props.takes_taps() || matches!(look, Look::Preview(_)),
        };
        self.canvas.follow(own, is_playing);

        if let Some(beside) = self.playback.beside().filter(|_| look.is_composed()) {
            let outcome = self.playback.outcome_beside();
            let other = Shown {
                run: &beside.run,
                scene: &beside.scene,
                moment: &beside.moment,
                outcome: outcome.as_ref(),
                has_buttons: false,
                ..own
            };
            self.second_canvas.follow(other, false);
        }
    }

    fn tick(&mut self, context: &Context<Live>, now_ms: f64) {
        let app = &context.props().app;
        self.frame = None;

        let elapsed_ms = self.previous_ms.replace(now_ms).map_or(0.0, |previous| (now_ms - previous).min(FRAME_MS_MAX));
        let action = if self.is_running(context) { self.playback.advance(&app.state.player, elapsed_ms) } else { None };
        match action {
            // The render that follows draws this frame.
            Some(action) => app.dispatcher.emit(action),
            None => {
                if self.canvas.is_shot_due() {
                    self.follow(context);
                }
                self.draw(context);
            }
        }
    }

    /// Draws the current frame, and requests the next while the clock runs.
    fn draw(&mut self, context: &Context<Live>) {
        let app = &context.props().app;
        self.canvas.draw(self.playback.drawn_micros(app.state.still), self.is_running(context));
        if self.playback.beside().is_some() {
            self.second_canvas.draw(self.playback.drawn_micros(app.state.still), self.is_running(context));
        }
        self.transport.draw(app, &self.playback);

        if !self.is_running(context) {
            self.frame = None;
            self.previous_ms = None;
            if let Some(action) = self.playback.catch_up(&app.state.player) {
                app.dispatcher.emit(action);
            }
        } else if self.frame.is_none() {
            let link = context.link().clone();
            self.frame = Some(request_animation_frame(move |now_ms| link.send_message(Message::Frame(now_ms))));
        }
    }

    fn open(&mut self, menu: Option<Menu>) {
        self.mode = menu.map_or(Mode::Watching, Mode::Choosing);
    }

    fn dismiss(&mut self) {
        if let Mode::Choosing(menu) = std::mem::replace(&mut self.mode, Mode::Watching) {
            menu.return_focus();
        }
    }
}
