//! How tall an embed should be: its picture as tall as the run needs, with the text and the controls around it.

use crate::ui::environment::{self, window};
use crate::ui::faults::targets::FLOW_ID;
use crate::ui::live::{COMPOSED_ID, estimated_height};
use crate::ui::sql;
use crate::ui::views::Breakpoint;
use faultline_picture::Orientation;
use faultline_picture::flow::Layout;
use faultline_picture::steps::stage;
use faultline_scenario::link::Picture;
use faultline_state::State;

/// An open section gets two parts of the height, and the stage three (static/run.css).
const WITH_SECTION: f64 = 5.0 / 3.0;
/// The most that the steps leave free for their scrollbar.
const SCROLLBAR_PX: f64 = 12.0;

/// Live fits itself to its room, so its embed has one height, whatever happens in it: in a blog's column, and on a phone.
const LIVE_PX: (u32, u32) = (640, 700);

/// An embed that reveals its steps fits a laptop's screen, so that its button and its latest step are in view together.
const REVEALED_PX_MAX: u32 = 640;

fn limited(state: &State, height: u32) -> u32 {
    if state.frame.reveals { height.min(REVEALED_PX_MAX) } else { height }
}

fn of_picture(state: &State, orientation: Orientation, width: f64) -> f64 {
    match state.chosen_picture() {
        Picture::Timeline => Layout::height(&state.player.run, orientation, width),
        Picture::Pair => state
            .player
            .other_run()
            .map_or(0.0, |other| stage::pair_height(&state.player.run, other, width - SCROLLBAR_PX, state.language)),
        picture => stage::height(&state.player.run, picture, width - SCROLLBAR_PX, state.language),
    }
}

/// The height that this embed needs at its current width, in pixels. `None` if it shows no run.
pub fn measured(state: &State) -> Option<u32> {
    if let Some(page) = environment::element(sql::PAGE_ID).or_else(|| environment::element(COMPOSED_ID)) {
        // Its height may have been rounded down.
        return Some(page.client_height() as u32 + 1);
    }

    let flow = environment::element(FLOW_ID).filter(|flow| flow.client_width() > 0)?;
    let is_phone = environment::breakpoint(true) == Breakpoint::Phone;
    if state.player.suited_picture == Picture::Live {
        return Some(if is_phone { LIVE_PX.1 } else { LIVE_PX.0 });
    }

    let orientation = if is_phone { Orientation::Down } else { Orientation::Right };
    let scale = environment::text_scale();
    let wanted = of_picture(state, orientation, f64::from(flow.client_width()) / scale) * scale;
    let missing = wanted - f64::from(flow.client_height());
    let share = if environment::element("section").is_some() { WITH_SECTION } else { 1.0 };
    Some(limited(state, (window().inner_height().ok()?.as_f64()? + missing * share).ceil() as u32))
}

/// A height that suits both a blog's column and a phone, for an iframe, which cannot resize itself.
pub fn estimated(state: &State, has_section: bool) -> u32 {
    /// The width of each, and the height of its question and verdict.
    const SCREENS: [(Orientation, f64, f64); 2] = [(Orientation::Right, 680.0, 56.0), (Orientation::Down, 380.0, 96.0)];
    const CONTROLS_PX: f64 = 108.0;
    const LISTING_PX: f64 = 34.0;
    const NOTICE_PX: f64 = 28.0;
    if state.chosen_picture() == Picture::Live && state.player.run.is_composed() {
        let heights = SCREENS.map(|(_, width, _)| estimated_height(&state.player.run, width, state.language));
        return (heights[0].max(heights[1]) as u32).next_multiple_of(20);
    }
    if state.player.is_sandbox() || state.chosen_picture() == Picture::Live {
        return LIVE_PX.1;
    }

    let share = if has_section { WITH_SECTION } else { 1.0 };
    let listing = if state.player.run.scenario.own_source().is_some() { LISTING_PX } else { 0.0 };
    let heights = SCREENS
        .map(|(orientation, width, header)| header + (of_picture(state, orientation, width) + CONTROLS_PX) * share);
    let notice = if state.player.run.figure_edits().is_some() { NOTICE_PX } else { 0.0 };
    limited(state, ((heights[0].max(heights[1]) + listing + notice) as u32).next_multiple_of(20))
}
