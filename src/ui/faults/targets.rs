//! The screen position of the keyboard selection.

use crate::ui::environment;
use faultline_state::breaking::targets;
use faultline_state::selection::Anchor;
use faultline_state::{PlayerState, Pointing};
use web_sys::Element;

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
    let Anchor { left, top, width, height } = bounds(FLOW_ID).unwrap_or_default();
    Anchor { left: left + width / 2.0, top: top + height / 2.0, width: 0.0, height: 0.0 }
}

/// The selection's bounds, if it is in view.
pub fn selection_anchor() -> Option<Anchor> {
    let selection @ Anchor { left, top, width, height } = bounds(SELECTED_ID)?;
    let flow = bounds(FLOW_ID)?;
    let in_view = left + width > flow.left
        && left < flow.left + flow.width
        && top + height > flow.top
        && top < flow.top + flow.height;
    (in_view && width > 0.0).then_some(selection)
}

fn bounds(id: &str) -> Option<Anchor> {
    environment::element(id).as_ref().map(anchor_of)
}

/// An element's bounds in the window.
pub fn anchor_of(element: &Element) -> Anchor {
    let bounds = element.get_bounding_client_rect();
    Anchor { left: bounds.left(), top: bounds.top(), width: bounds.width(), height: bounds.height() }
}
