//! A slide of steps, a pair or a subject: the figure fitted to the screen, and how much of it is revealed.

use crate::ui::context::AppContext;
use faultline_picture::layout::{Layout, Slide};
use faultline_picture::path::written;
use faultline_state::presenting::{Command, Presented, is_shown};
use faultline_state::{Action, resolved};
use faultline_text::Text;
use std::rc::Rc;
use yew::prelude::*;

/// The slide on the screen. It is empty for the timeline and for Live.
#[derive(Clone)]
pub(super) struct Shown {
    slide: Rc<Option<Slide>>,
    /// How many steps are revealed: under the question, now, and at the end of the link's range.
    first: usize,
    revealed: usize,
    last: usize,
    /// False until its room has been measured.
    is_ready: bool,
    setter: Callback<usize>,
}

/// `room` is the size to fill, once that is known.
#[hook]
pub(super) fn use_slide(app: &AppContext, presented: Option<&Presented>, room: Option<(i32, i32)>) -> Shown {
    let state = &app.state;
    let player = &state.player;
    let has_layout = Layout::suits(state.diagram()) && presented.is_some_and(|it| is_shown(state, it));
    let key = (player.run.clone(), player.compared.clone(), state.diagram(), has_layout, room, app.language());
    let slide = use_memo(key, |_| {
        let (width, height) = room?;
        has_layout.then(|| Slide::of(&resolved::of(state), (width.into(), height.into()), app.language()))
    });

    // Going back to a scene shows its end.
    let scene = presented.and_then(|presented| presented.scene);
    let position = use_mut_ref(|| (scene, 0));
    let before = position.borrow().0;
    if scene != before {
        position.replace((scene, if scene < before { usize::MAX } else { 0 }));
    }

    let from = presented.map_or(0, |presented| presented.from);
    let until = |event| (*slide).as_ref().map_or(0, |slide| slide.layout.steps_until(event));
    let first = if from > 0 { until(from) } else { 0 };
    let last = until(player.plays_to()).max(first);
    let revealed = position.borrow().1.clamp(first, last);

    let update = use_force_update();
    let setter = Callback::from(move |revealed| {
        position.borrow_mut().1 = revealed;
        update.force_update();
    });
    Shown { slide, first, revealed, last, is_ready: room.is_some(), setter }
}

impl Shown {
    /// Reveals or hides a step. Beyond either end of the slide, the command is the talk's.
    pub fn act(&self, command: Command) -> Action {
        match command {
            Command::Onward if !self.is_finished() => self.reveal(self.revealed + 1),
            Command::Back if self.revealed > self.first => self.reveal(self.revealed - 1),
            _ => Action::Present(command),
        }
    }

    pub fn reveal(&self, steps: usize) -> Action {
        let revealed = steps.clamp(self.first, self.last);
        self.setter.emit(revealed);
        Action::Go(self.layout().and_then(|layout| layout.steps[..revealed].last()).map_or(0, |step| step.event))
    }

    pub fn revealed(&self) -> usize {
        self.revealed
    }

    pub fn is_ready(&self) -> bool {
        self.is_ready
    }

    pub fn is_finished(&self) -> bool {
        self.revealed >= self.last
    }

    /// That of the latest step; `None` under the question.
    pub fn headline(&self) -> Option<&Text> {
        let latest = self.layout()?.steps[self.first..self.revealed].last()?;
        Some(&latest.headline)
    }

    pub fn view(&self, app: &AppContext) -> Option<Html> {
        let slide = (*self.slide).as_ref()?;
        let [width, height] = [slide.size.0, slide.size.1].map(written);
        let elements = slide.elements(&app.state.player.run, self.revealed);
        let revealed = self.revealed;
        let svg = format!(
            "<svg class=\"paper slide\" aria-hidden=\"true\" data-steps=\"{revealed}\" viewBox=\"0 0 {width} {height}\" \
             preserveAspectRatio=\"xMidYMin\">{elements}</svg>"
        );
        Some(Html::from_html_unchecked(svg.into()))
    }

    fn layout(&self) -> Option<&Layout> {
        (*self.slide).as_ref().map(|slide| &slide.layout)
    }
}
