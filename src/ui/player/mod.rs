//! The player. It moves the playhead every frame during playback, and updates the state only on reaching an event.

pub mod caption;
pub mod keys;
pub mod picture_switch;
pub mod scrubber;
pub mod speed;
pub mod step_bar;
pub mod transport;

use super::context::{AppContext, Dispatcher};
use super::playhead::Playhead;
use super::{environment, scheduler};
use faultline_figure::ShownRun;
use faultline_picture::axis::Axis;
use faultline_picture::pace::{px_per_second, rest_ms};
use faultline_scenario::link::Picture;
use faultline_scenario::run::Scene;
use faultline_sim::trace::EventIndex;
use faultline_state::Action;
use faultline_state::shared::Shared;
use faultline_text::Language;
use gloo::render::{AnimationFrame, request_animation_frame};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// Longer frames are clamped, so that a background tab does not jump ahead.
const FRAME_MS_MAX: f64 = 100.0;

/// The state that the playback loop needs: written on every render, read on every frame.
struct PlayerInput {
    run: Shared<ShownRun>,
    axis: Shared<Axis>,
    scene: Shared<Scene>,
    /// Whether the scene at the playhead, and so its narration, is still being computed.
    behind: bool,
    cursor: EventIndex,
    /// The next event at which playback pauses.
    next_stop: Option<EventIndex>,
    /// Whether nothing is drawn between two stops, so that the playhead jumps.
    jumps: bool,
    /// The event at which playback ends.
    last: EventIndex,
    /// The playback rate; 1 is normal.
    speed: f64,
    language: Language,
}

/// A pause at a key step, for reading its narration.
enum Rest {
    No,
    /// Starts at this event, once its narration is known.
    Due(EventIndex),
    /// The remaining milliseconds at normal speed.
    For(f64),
}

struct Loop {
    input: Rc<RefCell<PlayerInput>>,
    playhead: Playhead,
    dispatcher: Dispatcher,
    rest: Rest,
    before_ms: Option<f64>,
    /// The next stop, and the speed towards it in pixels per second.
    next_stop: Option<(EventIndex, f64)>,
    /// Reduced motion: the playhead jumps from key step to key step.
    reduced_motion: bool,
    /// Whether the previous frame was too full to show the event that the playhead had reached.
    has_deferred: bool,
}

impl Loop {
    fn frame(&mut self, now_ms: f64) {
        let passed_ms = self.before_ms.map_or(0.0, |before| (now_ms - before).min(FRAME_MS_MAX));
        self.before_ms = Some(now_ms);
        let input = self.input.clone();
        let input = input.borrow();
        let passed_ms = passed_ms * input.speed;
        match self.rest {
            Rest::Due(step) if input.cursor != step || input.behind => {}
            Rest::Due(event) => {
                let sentence = input.scene.narration.in_language(input.language);
                self.rest = Rest::For(rest_ms(&input.run, event, sentence));
            }
            Rest::For(left) if left > passed_ms => self.rest = Rest::For(left - passed_ms),
            Rest::For(_) => self.rest = Rest::No,
            Rest::No => self.advance(&input, passed_ms, now_ms),
        }
    }

    fn advance(&mut self, input: &PlayerInput, passed_ms: f64, now_ms: f64) {
        let px_of = |event: EventIndex| input.axis.px(input.run.trace.event(event).at);
        let step = input.next_stop;
        let stop = step.unwrap_or(input.last).min(input.last);
        let (position, reached) = if self.reduced_motion || input.jumps {
            (px_of(stop), stop)
        } else {
            let next_stop = self.next_stop.filter(|(to, _)| *to == stop);
            let (_, pace) = *self
                .next_stop
                .insert(next_stop.unwrap_or_else(|| (stop, px_per_second(px_of(stop) - self.playhead.position()))));
            let position = (self.playhead.position() + pace * passed_ms / 1_000.0).max(px_of(input.cursor));
            let mut reached = input.cursor;
            while reached < stop && px_of(reached + 1) <= position {
                reached += 1;
            }
            (if reached == stop { px_of(stop) } else { position }, reached)
        };
        self.playhead.set(position);
        if reached == input.cursor {
            return;
        }
        self.has_deferred = !scheduler::claim_frame(now_ms) && !self.has_deferred && reached != stop;
        if !self.has_deferred {
            let rests = step == Some(reached);
            if rests {
                self.rest = Rest::Due(reached);
            }
            self.dispatcher.emit(Action::Reach { event: reached, rests });
        }
    }
}

/// Requests animation frames until `frame` is dropped.
fn run_loop(state: Rc<RefCell<Loop>>, frame: Rc<RefCell<Option<AnimationFrame>>>) {
    let next = frame.clone();
    let request = request_animation_frame(move |now_ms| {
        state.borrow_mut().frame(now_ms);
        // Playback has stopped if this is the only handle left.
        if Rc::strong_count(&next) > 1 {
            run_loop(state, next);
        }
    });
    *frame.borrow_mut() = Some(request);
}

#[hook]
pub fn use_player(app: &AppContext) {
    let player = &app.state.player;
    // Live has its own clock.
    let is_playing = player.playing && !player.is_live();
    let input = {
        let run = player.run.clone();
        let axis = player.axis.clone();
        let scene = player.scene.clone();
        let cursor = player.cursor;
        let speed = f64::from(player.speed.0) / 100.0;
        let language = app.language();
        let behind = player.behind;
        let next_stop = is_playing.then(|| app.state.next_stop()).flatten();
        let jumps = app.state.diagram() != Picture::Timeline;
        let last = player.stops_at();
        let fresh = PlayerInput { run, axis, scene, behind, cursor, next_stop, jumps, last, speed, language };
        let slot = use_mut_ref(|| None::<Rc<RefCell<PlayerInput>>>);
        let mut slot = slot.borrow_mut();
        match &*slot {
            Some(input) => {
                *input.borrow_mut() = fresh;
                input.clone()
            }
            None => slot.insert(Rc::new(RefCell::new(fresh))).clone(),
        }
    };
    {
        // Sync the playhead with the cursor, unless playback has it between this event and the next.
        let playhead = app.playhead.clone();
        let playing = is_playing;
        let deps = (player.run.clone(), player.axis.clone(), player.cursor, player.playing, player.glides);
        use_effect_with(deps, move |(run, axis, cursor, _, glides)| {
            let px = axis.px(run.trace.event(*cursor).at);
            let next = (*cursor + 1).min(run.len().saturating_sub(1));
            let is_between_events = playing && (px..=axis.px(run.trace.event(next).at)).contains(&playhead.position());
            if !is_between_events && !glides && playhead.position() != px {
                playhead.set(px);
            }
        });
    }
    {
        let playhead = app.playhead.clone();
        let dispatcher = app.dispatcher.clone();
        use_effect_with(is_playing, move |playing| {
            let frame = Rc::new(RefCell::new(None));
            if *playing {
                let reduced_motion = environment::prefers_reduced_motion();
                let state = Loop {
                    input,
                    playhead,
                    dispatcher,
                    rest: Rest::No,
                    before_ms: None,
                    next_stop: None,
                    reduced_motion,
                    has_deferred: false,
                };
                run_loop(Rc::new(RefCell::new(state)), frame.clone());
            }
            move || drop(frame.take())
        });
    }
}
