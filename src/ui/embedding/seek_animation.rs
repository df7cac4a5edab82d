//! The playhead animation for seeks requested by a host page or a presentation.

use crate::ui::environment;
use crate::ui::playhead::Playhead;
use faultline_state::PlayerState;
use gloo::render::{AnimationFrame, request_animation_frame};
use std::cell::RefCell;
use std::rc::Rc;

/// The duration, regardless of distance.
const DURATION_MS: f64 = 480.0;

#[derive(Clone, Copy)]
struct Tween {
    from: f64,
    to: f64,
    started_ms: f64,
}

impl Tween {
    /// The position at a time, with ease-out.
    fn at(self, now_ms: f64) -> f64 {
        let left = 1.0 - ((now_ms - self.started_ms) / DURATION_MS).clamp(0.0, 1.0);
        self.to + (self.from - self.to) * left.powi(3)
    }
}

/// The pending animation frame.
type Next = Rc<RefCell<Option<AnimationFrame>>>;

/// The latest seek target and its animation.
#[derive(Default)]
pub struct SeekAnimation {
    to: Option<f64>,
    next: Next,
}

impl SeekAnimation {
    /// Animates the playhead to the current event, if the state asks for an animated seek.
    pub fn follow(&mut self, player: &PlayerState, playhead: &Playhead) {
        let to = player.glides.then(|| player.axis.px(player.run.trace.event(player.cursor).at));
        if to == self.to {
            return;
        }
        self.to = to;
        // Cancels any running animation.
        self.next = Next::default();
        let Some(to) = to else { return };
        if environment::prefers_reduced_motion() {
            return playhead.set(to);
        }
        animate(
            playhead.clone(),
            Tween { from: playhead.position(), to, started_ms: environment::now_ms() },
            &self.next,
        );
    }
}

/// Requests frames until the playhead arrives or the animation is dropped.
fn animate(playhead: Playhead, tween: Tween, next: &Next) {
    let later = Rc::downgrade(next);
    let frame = request_animation_frame(move |now_ms| {
        playhead.set(tween.at(now_ms));
        if let Some(next) = later.upgrade().filter(|_| now_ms < tween.started_ms + DURATION_MS) {
            animate(playhead, tween, &next);
        }
    });
    *next.borrow_mut() = Some(frame);
}
