//! Pictures that are marks with classes, in the room that there is for them.

use crate::ui::environment;
use faultline::picture::marks::{Group, Mark};
use faultline::picture::path::written;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// What is next to the messages has a height of its own, and so much room at its lower edge.
const IN_PLACE: &str = ".companion";
const MARGIN_PX: f64 = 12.0;

/// A length that grows with the browser's text.
pub fn rem(px: f64) -> String {
    format!("{}rem", px / 16.0)
}

/// Marks that are drawn again only when they have changed.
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

/// The space for a picture, in pixels of usual text.
#[derive(Clone, Copy, PartialEq)]
pub struct Space {
    pub width: f64,
    /// None if the picture may be as high as it needs to be.
    pub height: Option<f64>,
}

impl Space {
    fn of(holder: &Element) -> Space {
        let scale = environment::text_scale();
        let place = holder.closest(IN_PLACE).ok().flatten();
        let height = place.map(|place| {
            let above = holder.get_bounding_client_rect().top() - place.get_bounding_client_rect().top();
            f64::from(place.client_height() - place.scroll_top()) - above - MARGIN_PX
        });
        Space { width: f64::from(holder.client_width()) / scale, height: height.map(|height| height / scale) }
    }
}

/// The space that an element has, now and whenever that changes.
#[hook]
pub fn use_space(holder: &NodeRef) -> Option<Space> {
    let space = use_state_eq(|| None);
    {
        let (space, holder) = (space.setter(), holder.clone());
        use_effect_with((), move |()| {
            let holder = holder.cast::<Element>();
            let measure = {
                let holder = holder.clone();
                move || space.set(holder.as_ref().map(Space::of))
            };
            measure();
            let resized = Closure::<dyn Fn()>::new(measure);
            let observer = ResizeObserver::new(resized.as_ref().unchecked_ref()).ok();
            if let (Some(observer), Some(holder)) = (&observer, &holder) {
                observer.observe(holder);
                if let Some(place) = holder.closest(IN_PLACE).ok().flatten() {
                    observer.observe(&place);
                }
            }
            move || {
                if let Some(observer) = observer {
                    observer.disconnect();
                }
                drop(resized);
            }
        });
    }
    *space
}
