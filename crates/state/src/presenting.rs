//! Presentation mode: one step per key press, on the app's own run and state.

use super::{State, address};
use faultline_figure::talk::Talk;
use faultline_scenario::link::{Link, Picture};
use faultline_sim::trace::EventIndex;
use std::rc::Rc;

/// A presentation command.
#[derive(Clone)]
pub enum Command {
    /// Presents the current run.
    Begin(Before),
    /// Presents the talk from its first scene.
    Talk(Before),
    Onward,
    Back,
    /// Goes to the timeline's sentence at this event.
    ReturnTo(EventIndex),
    Leave,
    /// Replaces the talk being assembled.
    Collect(Rc<Talk>),
}

/// DOM state to restore when the presentation ends.
#[derive(Clone, Default, PartialEq)]
pub struct Before {
    /// The ID of the focused element.
    pub focused: String,
    /// The scroll offset, in pixels.
    pub scrolled_px: f64,
}

/// The state of a presentation.
#[derive(Clone, PartialEq)]
pub struct Presented {
    /// The index of the talk's scene; `None` for a single run.
    pub scene: Option<usize>,
    /// Whether the question is shown and the run has not started.
    pub asks: bool,
    /// Where the run begins.
    pub from: EventIndex,
    /// The playhead before the presentation, restored on leaving at the question.
    pub stood: EventIndex,
    /// The page as it was before.
    pub before: Before,
}

/// The event of the next sentence, if there is one.
pub fn next(state: &State, presented: &Presented) -> Option<EventIndex> {
    let player = &state.player;
    // The first event is narrated after the question.
    let opens = presented.asks && stops(state).contains(&player.cursor);
    let next = stops(state).iter().copied().find(|stop| *stop > player.cursor);
    let next = if opens { Some(player.cursor) } else { next };
    next.filter(|event| *event <= player.plays_to())
}

/// The event of the last sentence before `event`, if there is one.
fn previous(state: &State, from: EventIndex, event: EventIndex) -> Option<EventIndex> {
    stops(state).iter().copied().rfind(|stop| *stop < event).filter(|stop| *stop >= from)
}

/// Only the timeline is stepped through here. Live plays, and the steps of any other slide follow from its layout.
fn stops(state: &State) -> &[EventIndex] {
    if state.diagram() == Picture::Timeline { &state.player.run.story().steps } else { &[] }
}

/// Applies the command.
pub fn act(state: &mut State, command: &Command) {
    match (command, state.stage.clone()) {
        (Command::Begin(before), _) => begin(state, before),
        (Command::Talk(before), _) => {
            state.shares = false;
            show(state, 0, before, false);
        }
        (Command::Collect(talk), _) => state.talk = talk.clone(),
        (Command::Onward, Some(stage)) => advance(state, stage),
        (Command::Back, Some(stage)) => back(state, stage),
        (Command::ReturnTo(event), Some(stage)) => {
            state.player.seek(*event);
            state.stage = Some(Presented { asks: false, ..stage });
        }
        (Command::Leave, Some(stage)) => leave(state, &stage),
        (_, None) => {}
    }
}

fn begin(state: &mut State, before: &Before) {
    let player = &mut state.player;
    let stood = player.cursor;
    let from = if player.is_live() { stood } else { player.plays_from() };
    player.touch();
    player.playing &= player.is_live();
    player.seek(from);
    state.stage = Some(Presented { scene: None, asks: true, from, stood, before: before.clone() });
}

/// Shows a scene of the talk: its question, or its last sentence when stepping back.
pub fn show(state: &mut State, scene: usize, before: &Before, at_end: bool) {
    let talk = state.talk.clone();
    let Some(shown) = talk.scenes.get(scene) else { return };
    if let Ok(link) = &shown.link {
        address::open_scene(state, Link::clone(link));
    }
    let from = state.player.cursor;
    let last = if at_end && shown.link.is_ok() { previous(state, from, EventIndex::MAX) } else { None };
    if let Some(last) = last {
        state.player.seek(last.min(state.player.plays_to()));
    }
    let stage = Presented { scene: Some(scene), asks: last.is_none(), from, stood: from, before: before.clone() };
    state.stage = Some(stage);
}

/// Whether the scene can be shown; a run by itself always can.
pub fn is_shown(state: &State, stage: &Presented) -> bool {
    stage.scene.and_then(|scene| state.talk.scenes.get(scene)).is_none_or(|scene| scene.link.is_ok())
}

fn advance(state: &mut State, stage: Presented) {
    match next(state, &stage).filter(|_| is_shown(state, &stage)) {
        Some(event) => {
            state.player.glide(event);
            state.stage = Some(Presented { asks: false, ..stage });
        }
        None => {
            if let Some(scene) = stage.scene {
                show(state, scene + 1, &stage.before, false);
            }
        }
    }
}

fn back(state: &mut State, stage: Presented) {
    let before = previous(state, stage.from, state.player.cursor);
    match (stage.asks, before) {
        (false, Some(event)) => state.player.glide(event),
        (false, None) => {
            state.player.glide(stage.from);
            state.stage = Some(Presented { asks: true, ..stage });
        }
        (true, _) => {
            if let Some(scene) = stage.scene.and_then(|scene| scene.checked_sub(1)) {
                show(state, scene, &stage.before, true);
            }
        }
    }
}

/// Ends the presentation, and restores the playhead if the run has not started.
fn leave(state: &mut State, stage: &Presented) {
    if stage.asks && state.player.cursor == stage.from {
        state.player.seek(stage.stood);
    }
    state.player.glides = false;
    state.stage = None;
    // The talk stays in the browser's history.
    state.visits += u32::from(stage.scene.is_some());
}
