//! The context passed to all rendering code: the state, the dispatcher and the playhead.
//!
//! Prefer plain functions to components unless hooks are needed: each component adds about 3 KB to the download.

use super::playhead::Playhead;
use super::views::{Breakpoint, ViewContext};
use faultline_scenario::run::Scene;
use faultline_state::shared::Shared;
use faultline_state::{Action, State};
use faultline_text::{Language, Text};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The Yew reducer. An action that changes nothing returns the same `Rc`, so nothing re-renders.
pub struct Store(pub Shared<State>);

impl Reducible for Store {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Store> {
        self.0.after(action).map_or(self, |state| Rc::new(Store(Shared::new(state))))
    }
}

/// What is open while [`State::shares`] is set.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Dialog {
    Share,
    FigureEditor,
}

/// Dispatches actions. All dispatchers compare equal, so one never causes a re-render.
#[derive(Clone)]
pub struct Dispatcher {
    reducer: UseReducerDispatcher<Store>,
    now: Rc<RefCell<Shared<State>>>,
    playhead: Playhead,
    dialog: UseStateSetter<Dialog>,
}

impl PartialEq for Dispatcher {
    fn eq(&self, _: &Dispatcher) -> bool {
        true
    }
}

impl Dispatcher {
    /// The root component updates `now` on every render.
    pub fn new(
        reducer: UseReducerDispatcher<Store>,
        now: Rc<RefCell<Shared<State>>>,
        playhead: Playhead,
        dialog: UseStateSetter<Dialog>,
    ) -> Dispatcher {
        Dispatcher { reducer, now, playhead, dialog }
    }

    pub fn open(&self, dialog: Dialog) {
        self.dialog.set(dialog);
        // New edits are added to those that the figure has.
        if dialog == Dialog::FigureEditor {
            self.emit(Action::HideEdits(false));
        }
        self.emit(Action::Share(true));
    }

    /// A click handler that opens a dialog.
    pub fn opening(&self, dialog: Dialog) -> Callback<MouseEvent> {
        let dispatcher = self.clone();
        Callback::from(move |_| dispatcher.open(dialog))
    }

    /// The current state, for callbacks that run after rendering.
    pub fn state(&self) -> Shared<State> {
        let now = self.now.borrow().clone();
        match self.playhead.dragged_to() {
            Some(event) => Rc::new(Store(now)).reduce(Action::Drag(event)).0.clone(),
            None => now,
        }
    }

    pub fn emit(&self, action: Action) {
        if let Some(event) = self.playhead.take_dragged_to() {
            self.reducer.dispatch(Action::Drag(event));
        }
        self.reducer.dispatch(action);
    }

    /// Drags the playhead to the event nearest to an axis position in pixels. The playhead moves at once, but the state
    /// is updated only when the scene is ready or another action is dispatched: re-rendering the page for every
    /// position would take much of a frame on a slow device.
    pub fn drag_to(&self, px: f64) {
        let now = self.now.borrow().clone();
        let player = &now.player;
        let event = player.run.trace.event_at(player.axis.nearest(px));
        if !player.is_calm() {
            return self.emit(Action::Drag(event));
        }
        let current = self.playhead.dragged_to().or((!player.behind).then_some(player.cursor));
        if current != Some(event) {
            self.playhead.drag_to(event, player.axis.px(player.run.trace.event(event).at));
        }
    }

    /// Delivers a computed scene, unless the drag has already moved past it.
    pub fn show(&self, scene: Shared<Scene>) {
        if self.playhead.dragged_to().is_none_or(|dragged_to| dragged_to == scene.event) {
            self.emit(Action::Shown(scene));
        }
    }

    /// A callback that maps an event to an action and dispatches it.
    pub fn on<Event>(&self, action: impl Fn(Event) -> Action + 'static) -> Callback<Event> {
        let dispatcher = self.clone();
        Callback::from(move |event| dispatcher.emit(action(event)))
    }
}

/// The application state and the handles that change it.
#[derive(Clone, PartialEq)]
pub struct AppContext {
    pub state: Shared<State>,
    pub dispatcher: Dispatcher,
    pub playhead: Playhead,
    pub breakpoint: Breakpoint,
    /// The one that is open.
    pub dialog: Option<Dialog>,
}

#[derive(Clone, PartialEq, Properties)]
pub struct AppProps {
    pub app: AppContext,
}

impl AppContext {
    pub fn language(&self) -> Language {
        self.state.language
    }

    /// This context with the current state, for callbacks that run after rendering.
    pub fn now(&self) -> AppContext {
        AppContext { state: self.dispatcher.state(), ..self.clone() }
    }

    /// Whether only the playhead has moved since `before`.
    pub fn only_playhead_moved(&self, before: &AppContext) -> bool {
        self.state.acts == before.state.acts && self.breakpoint == before.breakpoint
    }

    /// The context for views of the current run.
    pub fn view_context(&self) -> ViewContext {
        let player = &self.state.player;
        ViewContext {
            run: player.run.clone(),
            axis: player.axis.clone(),
            scene: player.scene.clone(),
            cursor: player.cursor,
            preview: player.preview.as_ref().map(|preview| preview.run.clone()),
            compared: player.compared.clone(),
            selection: player.selection.clone(),
            playing: player.playing,
            bare: self.state.frame.only.is_some(),
            choosing: player.choosing.is_some(),
            breakpoint: self.breakpoint,
            language: self.state.language,
            read_only: self.state.frame.read_only,
            dispatcher: self.dispatcher.clone(),
            playhead: self.playhead.clone(),
        }
    }

    /// The text in the user's language.
    pub fn text(&self, text: &Text) -> String {
        text.in_language(self.state.language).to_string()
    }
}
