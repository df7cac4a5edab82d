//! The screen position of the keyboard selection.

use crate::ui::environment;
use faultline::state::breaking::targets;
use faultline::state::selection::Anchor;
use faultline::state::{PlayerState, Pointing};

/// The ID of the selection's outline, which anchors the popover.
pub const SELECTED_ID: &str = "flow-selected";
/// The ID of the flow's container.
pub const FLOW_ID: &str = "flow";

/// The fault targets that Enter opens the menu for.
pub fn at_selection(player: &PlayerState) -> Pointing {
    Pointing { targets: targets::selected(player), anchor: anchor() }
}

/// The centre of the flow, used until the selection has been drawn.
fn anchor() -> Anchor {
    let (left, top, width, height) = rectangle(FLOW_ID).unwrap_or_default();
    Anchor { left: left + width / 2.0, top: top + height / 2.0, width: 0.0, height: 0.0 }
}

/// The selection's bounds, if it is in view.
pub fn selection_anchor() -> Option<Anchor> {
    let (left, top, width, height) = rectangle(SELECTED_ID)?;
    let (from, above, across, down) = rectangle(FLOW_ID)?;
    let in_view = left + width > from && left < from + across && top + height > above && top < above + down;
    (in_view && width > 0.0).then_some(Anchor { left, top, width, height })
}

/// Left, top, width and height of an element in the window.
fn rectangle(id: &str) -> Option<(f64, f64, f64, f64)> {
    let r = environment::element(id)?.get_bounding_client_rect();
    Some((r.left(), r.top(), r.width(), r.height()))
}
