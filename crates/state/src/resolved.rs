//! The figure on the screen, as the link to it resolves.

use crate::{PlayerState, State};
use faultline_figure::Resolved;
use faultline_scenario::link::Picture;

/// What [`address::to_share`](crate::address::to_share) shows in any outlet.
pub fn of(state: &State) -> Resolved<'_> {
    with_picture(&state.player, state.chosen_picture())
}

pub(crate) fn with_picture(player: &PlayerState, picture: Picture) -> Resolved<'_> {
    let other = if picture == Picture::Pair { player.other_run() } else { None };
    Resolved::of_parts(&player.run, player.scenario_spec.map(|spec| spec.0), picture, other)
}
