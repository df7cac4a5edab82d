//! Turns the editor's input into edits of the figure.
//!
//! An edit changes the figure's height. If that happened between a press and its release, the click would miss, so typed
//! text waits while a pointer is down, and goes in with whatever that click does.

use crate::ui::context::AppContext;
use faultline_figure::edits::FigureEdit;
use faultline_protocol::annotation::Annotation;
use faultline_state::shared::Shared;
use faultline_state::{Action, State, figure, resolved};
use faultline_text::Text;
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// A pause in typing ends one edit, which is also one step of undo.
const PAUSE_MS: u32 = 500;

/// What has been typed and is not in the figure yet.
#[derive(Default)]
struct Typed {
    changes: Vec<FigureEdit>,
    timer: Option<Timeout>,
}

#[derive(Clone)]
pub(super) struct Editing {
    pub app: AppContext,
    /// The limit that the latest edit has exceeded.
    pub refusal: UseStateHandle<Option<Text>>,
    typed: Rc<RefCell<Typed>>,
}

impl PartialEq for Editing {
    fn eq(&self, other: &Editing) -> bool {
        self.app == other.app && self.refusal == other.refusal
    }
}

#[hook]
pub(super) fn use_editing(app: &AppContext) -> Editing {
    let editing = Editing { app: app.clone(), refusal: use_state_eq(|| None), typed: use_mut_ref(Typed::default) };

    // Closing the editor loses nothing.
    use_effect_with((), {
        let editing = editing.clone();
        move |()| move || editing.commit()
    });
    editing
}

impl Editing {
    /// Makes these changes after the typed ones, and returns the action that does so.
    pub fn apply(&self, changes: &[FigureEdit]) -> Option<Action> {
        let mut all = std::mem::take(&mut *self.typed.borrow_mut()).changes;
        all.extend_from_slice(changes);

        if all.is_empty() {
            return None;
        }

        let result = figure::changing(&self.app.dispatcher.state(), &all);
        self.refusal.set(result.as_ref().err().cloned());
        let action = result.ok()?;
        self.app.dispatcher.emit(action.clone());
        Some(action)
    }

    pub fn commit(&self) {
        self.apply(&[]);
    }

    /// The state with the typed changes, which the page itself has only after its next render.
    pub fn committed(&self) -> Shared<State> {
        self.after(&[])
    }

    /// The same with further changes.
    pub fn after(&self, changes: &[FigureEdit]) -> Shared<State> {
        let state = self.app.dispatcher.state();
        self.apply(changes).and_then(|action| state.after(action)).map_or(state, Shared::new)
    }

    /// Does something else, after the typed changes.
    pub fn then(&self, action: Action) {
        self.commit();
        self.app.dispatcher.emit(action);
    }

    /// Keeps changes until the user pauses.
    pub fn typed(&self, changes: Vec<FigureEdit>) {
        self.typed.borrow_mut().changes.extend(changes);
        self.wait(false);
    }

    pub fn is_typing(&self) -> bool {
        !self.typed.borrow().changes.is_empty()
    }

    /// Holds the typed changes back, or starts the pause after which they go in.
    pub fn wait(&self, is_held: bool) {
        let mut typed = self.typed.borrow_mut();
        typed.timer = None;
        if !is_held && !typed.changes.is_empty() {
            let editing = self.clone();
            typed.timer = Some(Timeout::new(PAUSE_MS, move || editing.commit()));
        }
    }

    pub fn button(&self, class: &'static str, label: &Text, changes: Vec<FigureEdit>) -> Html {
        let editing = self.clone();
        let onclick = move |_: MouseEvent| drop(editing.apply(&changes));
        html! { <button type="button" class={classes!("button", class)} {onclick}>{ self.app.text(label) }</button> }
    }

    pub fn has(&self, edit: &Annotation) -> bool {
        resolved::of(&self.app.state).edits().is_some_and(|figure| figure.annotations().contains(edit))
    }
}
