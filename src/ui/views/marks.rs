//! The rendering of a picture's marks as SVG, and the measurement of the space available to it.

use crate::ui::environment;
use crate::ui::resize::ResizeListener;
use faultline_picture::marks::{Group, Mark};
use faultline_picture::path::written;
use web_sys::Element;
use yew::prelude::*;

/// The container next to the flow has a fixed height, with this margin at its bottom.
const FIXED_CONTAINER: &str = ".companion";
const MARGIN_PX: f64 = 12.0;

/// Converts pixels to `rem`, so that a length scales with the browser's font size.
pub fn rem(px: f64) -> String {
    format!("{}rem", px / 16.0)
}

/// A group of marks that re-renders only when it changes.
pub fn marked(group: Group) -> Html {
    let key = group.key;
    html! { <Marked {key} {group} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct MarkedProps {
    group: Group,
}

#[component]
fn Marked(MarkedProps { group }: &MarkedProps) -> Html {
    draw(group)
}

fn draw(group: &Group) -> Html {
    let mark = |mark: &Mark| match mark {
        Mark::Path { class, path } => html! { <path class={*class} d={path.clone()} /> },
        Mark::Words { class, x, y, words } => {
            html! { <text class={class.clone()} x={written(*x)} y={written(*y)}>{ words }</text> }
        }
        Mark::Group(group) => draw(group),
    };
    html! { <g key={group.key} class={group.class.clone()}>{ for group.marks.iter().map(mark) }</g> }
}

/// The space for a picture, in pixels at the default font size.
#[derive(Clone, Copy, PartialEq)]
pub struct Space {
    pub width: f64,
    /// `None` if the height is unconstrained.
    pub height: Option<f64>,
}

impl Space {
    fn of(container: &Element) -> Space {
        let scale = environment::text_scale();
        let fixed = container.closest(FIXED_CONTAINER).ok().flatten();
        let height = fixed.map(|fixed| {
            let above = container.get_bounding_client_rect().top() - fixed.get_bounding_client_rect().top();
            f64::from(fixed.client_height() - fixed.scroll_top()) - above - MARGIN_PX
        });
        Space { width: f64::from(container.client_width()) / scale, height: height.map(|height| height / scale) }
    }
}

/// An element's available space, updated on resize.
#[hook]
pub fn use_space(container: &NodeRef) -> Option<Space> {
    let space = use_state_eq(|| None);
    {
        let space = space.setter();
        let container = container.clone();
        use_effect_with((), move |()| {
            let container = container.cast::<Element>();
            let measure = {
                let container = container.clone();
                move || space.set(container.as_ref().map(Space::of))
            };
            measure();

            let fixed = container.as_ref().and_then(|container| container.closest(FIXED_CONTAINER).ok()?);
            let listener = ResizeListener::new(container.into_iter().chain(fixed), measure);
            move || drop(listener)
        });
    }
    *space
}
